package org.quorate.membership.lease;

import java.time.Duration;

/**
 * The time for which the other voters have been seen to go on while this node applied nothing.
 *
 * @param appliedIndex where this node stands
 * @param since when they were first seen ahead of that
 * @param seenAt when they were last seen ahead
 */
record Lag(long appliedIndex, long since, long seenAt) {

    static final Lag NONE = new Lag(Long.MIN_VALUE, Majority.NONE, Majority.NONE);

    /** Longer than an election. After a longer gap the others have not gone on, and the time begins anew. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(10);

    Lag seen(long ownIndex, long now) {
        boolean goesOn = ownIndex == appliedIndex && seenAt >= now - LONGEST_GAP.toNanos();
        return new Lag(ownIndex, goesOn ? since : now, now);
    }

    Duration length() {
        return Duration.ofNanos(seenAt - since);
    }
}
