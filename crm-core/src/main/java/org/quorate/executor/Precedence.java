package org.quorate.executor;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets the node's loop go before the agents' threads where the kernel grants it no priority. A busy machine
 * gives the daemon one share of processor time, and those threads would leave the loop a tenth of that.
 */
public final class Precedence {

    /** A loop that never rests holds an agent back for this long. */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

    private final Duration limit;
    private volatile CountDownLatch claim = new CountDownLatch(0);

    Precedence(Duration limit) {
        this.limit = limit;
    }

    /** No agent begins until {@link #release}. For the loop's thread only; it never blocks. */
    public void claim() {
        if (claim.getCount() == 0) {
            claim = new CountDownLatch(1);
        }
    }

    public void release() {
        claim.countDown();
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
