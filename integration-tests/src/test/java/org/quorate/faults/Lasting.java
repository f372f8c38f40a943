package org.quorate.faults;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Waits for the duration of a fault. */
final class Lasting {

    private Lasting() {}

    /** Waits at least this long. It loops because a parked thread may wake early. */
    static void atLeast(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
