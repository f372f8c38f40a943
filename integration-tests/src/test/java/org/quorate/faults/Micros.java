package org.quorate.faults;

import java.time.Duration;
import java.util.Locale;

/** The times in traces: microseconds of CLOCK_MONOTONIC, which all nodes of a lab and this JVM share. */
final class Micros {

    static final long SECOND = 1_000_000;

    private Micros() {}

    static long now() {
        return System.nanoTime() / 1000;
    }

    static long of(Duration time) {
        return time.toNanos() / 1000;
    }

    /** @param unit {@code s} or {@code ms}, as the product writes them */
    static long of(String number, String unit) {
        return Long.parseLong(number) * (unit.equals("s") ? SECOND : SECOND / 1000);
    }

    static String asSeconds(long micros) {
        return String.format(Locale.ROOT, "%.3f s", micros / 1e6);
    }
}
