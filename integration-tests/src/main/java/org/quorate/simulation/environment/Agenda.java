package org.quorate.simulation.environment;

import java.time.Duration;
import java.util.Arrays;

/** The event queue, ordered by virtual time. Events at the same instant run in the order of scheduling. */
public final class Agenda {

    /** A binary heap in parallel arrays, so that an event needs no allocation. */
    private long[] times = new long[256];
    private long[] order = new long[256];
    private Runnable[] what = new Runnable[256];
    private int size;
    private long now;
    private long numbers;
    private long steps;

    /** Nanoseconds of true time since the simulation began. */
    public long now() {
        return now;
    }

    /** The number of events run so far. */
    public long steps() {
        return steps;
    }

    public void at(long when, Runnable then) {
        if (size == times.length) {
            times = Arrays.copyOf(times, 2 * size);
            order = Arrays.copyOf(order, 2 * size);
            what = Arrays.copyOf(what, 2 * size);
        }
        int hole = size++;
        long time = Math.max(when, now);
        while (hole > 0 && time < times[(hole - 1) / 2]) {
            move((hole - 1) / 2, hole);
            hole = (hole - 1) / 2;
        }
        put(hole, time, numbers++, then);
    }

    private void put(int place, long time, long number, Runnable then) {
        times[place] = time;
        order[place] = number;
        what[place] = then;
    }

    private void move(int from, int to) {
        put(to, times[from], order[from], what[from]);
    }

    private boolean isBefore(int one, int other) {
        return times[one] != times[other] ? times[one] < times[other] : order[one] < order[other];
    }

    private static void nothing() {}

    private Runnable removeFirst() {
        var first = what[0];
        int last = --size;
        int hole = 0;
        for (int child = 1; child < last; child = 2 * hole + 1) {
            if (child + 1 < last && isBefore(child + 1, child)) {
                child++;
            }
            if (!isBefore(child, last)) {
                break;
            }
            move(child, hole);
            hole = child;
        }
        move(last, hole);
        what[last] = Agenda::nothing;
        return first;
    }

    public void in(long nanos, Runnable what) {
        at(now + nanos, what);
    }

    public void in(Duration delay, Runnable what) {
        at(now + delay.toNanos(), what);
    }

    /** Runs the next event, if it is due by {@code end}. */
    public boolean step(long end) {
        if (size == 0 || times[0] > end) {
            now = Math.max(now, end);
            return false;
        }
        now = times[0];
        steps++;
        removeFirst().run();
        return true;
    }
}
