package org.quorate.membership.lease;

import java.time.Duration;
import org.quorate.membership.Timings;

/**
 * Makes a node more patient with leaders while none lasts. Daemons that are always late would otherwise
 * depose each other before one could commit a longer failure detection. These times carry no safety, because
 * votes and majorities still decide. A punctual node whose leaders die gains no patience, so its failovers
 * stay fast.
 *
 * @param falls how many leaderships in a row have ended within {@link #LASTING} of the one before
 * @param fellAt when the last of them ended, or {@link Majority#NONE}
 * @param stalledAt when this node last stood still for too long under a leader, or {@link Majority#NONE}
 */
record Unrest(int falls, long fellAt, long stalledAt) {

    static final Unrest NONE = new Unrest(0, Majority.NONE, Majority.NONE);

    /** A leadership of this length has had the time to commit what it must. */
    static final Duration LASTING = Duration.ofSeconds(20);

    /** One stall can end two leaderships: the successor hands over if it runs services. */
    private static final int ORDINARY_FALLS = 2;
    /** Raft's own timeout ends a leadership after 3 s, so more patience than this would gain nothing. */
    private static final Duration MOST_PATIENCE = Duration.ofSeconds(4);
    private static final int MOST_DOUBLINGS = 5;

    Unrest stalled(long now) {
        return new Unrest(falls, fellAt, now);
    }

    /**
     * A leadership has ended.
     *
     * @param wasUnanswered whether it was this node's, and no majority answered in time
     */
    Unrest fell(boolean wasUnanswered, long now) {
        return wasUnanswered || isRecent(stalledAt, now)
                ? new Unrest(isRecent(fellAt, now) ? falls + 1 : 1, now, stalledAt)
                : this;
    }

    boolean lasts(long now) {
        return falls > ORDINARY_FALLS && isRecent(fellAt, now);
    }

    /** The timings by which a leader refuses to write, resigns and is deposed. */
    Timings ofLeaders(Timings inForce, long now) {
        if (!lasts(now) || inForce.failureDetection().compareTo(MOST_PATIENCE) >= 0) {
            return inForce;
        }
        var grown = inForce.failureDetection()
                .multipliedBy(1L << Math.min(falls - ORDINARY_FALLS, MOST_DOUBLINGS));
        return Timings.from(grown.compareTo(MOST_PATIENCE) < 0 ? grown : MOST_PATIENCE);
    }

    private static boolean isRecent(long at, long now) {
        return at > now - LASTING.toNanos();
    }
}
