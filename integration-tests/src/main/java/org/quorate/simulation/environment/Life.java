package org.quorate.simulation.environment;

import java.util.ArrayDeque;

/** A daemon's process. Its events run only while it is alive, and are held while it is paused (SIGSTOP). */
public final class Life {

    /** The nanoseconds between two held events after a resume. */
    private static final long PACE = 30_000;

    private final Agenda agenda;
    private final int number;
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private boolean alive = true;
    private boolean stopped;
    private int stops;

    public Life(Agenda agenda, int number) {
        this.agenda = agenda;
        this.number = number;
    }

    /** The number of this life. It is incremented at each daemon start on the machine. */
    public int number() {
        return number;
    }

    public boolean isAlive() {
        return alive;
    }

    public boolean isStopped() {
        return stopped;
    }

    public long now() {
        return agenda.now();
    }

    public void in(long nanos, Runnable what) {
        agenda.in(nanos, () -> run(what));
    }

    public void at(long when, Runnable what) {
        agenda.at(when, () -> run(what));
    }

    /** Runs now, or after the held events if the process is paused. Does nothing if it is dead. */
    public void run(Runnable what) {
        if (!alive) {
            return;
        }
        if (stopped || !held.isEmpty()) {
            held.add(what);
        } else {
            what.run();
        }
    }

    public void end() {
        alive = false;
        held.clear();
    }

    public void stop() {
        stopped = true;
    }

    /** Resumes the process. Held events run in order, and each takes some time. */
    public void resume() {
        stopped = false;
        drainEvents(++stops);
    }

    private void drainEvents(int stop) {
        if (stopped || stop != stops || held.isEmpty()) {
            return;
        }
        var next = held.element();
        next.run();
        if (alive) {
            held.remove();
            agenda.in(PACE, () -> drainEvents(stop));
        }
    }
}
