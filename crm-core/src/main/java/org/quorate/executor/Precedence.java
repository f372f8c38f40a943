package org.quorate.executor;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets the node's loop go before the threads of the agents and the log where the kernel grants it no
 * priority. A busy machine gives the daemon one share of processor time, and those threads would leave the
 * loop a tenth of that.
 */
public final class Precedence {

    /** A loop that never rests holds an agent back for this long. */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

    /** The loop's work takes a few milliseconds of a processor. If it lasts this long, it gets too few. */
    private static final Duration STARVED = Duration.ofMillis(100);

    private final Duration limit;
    private volatile long claimedAt;
    private volatile CountDownLatch claim = new CountDownLatch(0);

    Precedence(Duration limit) {
        this.limit = limit;
    }

    /** No agent begins until {@link #release}. For the loop's thread only; it never blocks. */
    public void claim() {
        if (claim.getCount() == 0) {
            claimedAt = System.nanoTime();
            claim = new CountDownLatch(1);
        }
    }

    public void release() {
        claim.countDown();
    }

    /**
     * For the thread that applies the log, and so also feeds the history and the DC. If it always waited,
     * each entry would cost a step of its own. Thread-safe.
     */
    public void giveWayIfStarved() {
        if (claim.getCount() > 0 && System.nanoTime() - claimedAt > STARVED.toNanos()) {
            giveWay();
        }
    }

    /** Waits for the end of the present claim, within the limit. Thread-safe. */
    void giveWay() {
        try {
            var _ = claim.await(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
