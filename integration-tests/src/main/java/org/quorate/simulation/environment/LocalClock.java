package org.quorate.simulation.environment;

import java.time.Instant;

/** The clocks of one machine. They drift, and the wall clock can be set. */
public final class LocalClock {

    private static final Instant BEGINNING = Instant.parse("2026-01-01T12:00:00Z");
    private static final long MILLION = 1_000_000;

    private final Agenda agenda;
    private final long ppm;
    private final long bootOffset;
    private long wallOffset;

    /**
     * A clock that drifts from the time of the agenda.
     *
     * @param ppm the drift in microseconds per second; at most 100,000, and negative for a slow clock
     */
    public LocalClock(Agenda agenda, long ppm, long bootOffset) {
        this.agenda = agenda;
        this.ppm = ppm;
        this.bootOffset = bootOffset;
    }

    /** The machine's CLOCK_BOOTTIME. */
    public long boot() {
        return bootOf(agenda.now());
    }

    private long bootOf(long world) {
        return bootOffset + world + world / MILLION * ppm + world % MILLION * ppm / MILLION;
    }

    /** The first true time at which this clock shows {@code boot} or more. */
    public long worldAt(long boot) {
        long local = boot - bootOffset;
        long guess = Math.max(0, local - (long) (local * (ppm / (double) (MILLION + ppm))) - 1000);
        while (bootOf(guess) < boot) {
            guess += Math.max(1, (boot - bootOf(guess)) / 2);
        }
        return guess;
    }

    public Instant wall() {
        return BEGINNING.plusNanos(boot() - bootOffset + wallOffset);
    }

    public void setWallBy(long nanos) {
        wallOffset += nanos;
    }
}
