package org.quorate.membership.lease;

import java.time.Duration;

/**
 * Paces a voter's attempts to get a working leader. Each attempt that does not make the log advance doubles
 * the time that the next one gets, so that a slow election or a long transfer can finish.
 *
 * @param setbacks how often this voter has stood or resigned since its log last advanced
 * @param stoodAt when it last stood without a leader, or {@link Majority#NONE}
 * @param leaderSoughtAt when its leader last asked for a leader itself, or {@link Majority#NONE}
 */
record Candidacy(int setbacks, long stoodAt, long leaderSoughtAt) {

    static final Candidacy NONE = new Candidacy(0, Majority.NONE, Majority.NONE);

    private static final Duration FIRST_RETRY = Duration.ofMillis(600);
    private static final int MOST_DOUBLINGS = 4;

    Candidacy stood(long now) {
        return new Candidacy(setbacks + 1, now, leaderSoughtAt);
    }

    Candidacy resigned() {
        return new Candidacy(setbacks + 1, stoodAt, leaderSoughtAt);
    }

    Candidacy advanced() {
        return new Candidacy(0, Majority.NONE, leaderSoughtAt);
    }

    Candidacy withLeaderSoughtAt(long at) {
        return new Candidacy(setbacks, stoodAt, at);
    }

    /** The earliest time for the next candidacy, or {@link Majority#NONE}. */
    long retryAt() {
        return stoodAt == Majority.NONE ? Majority.NONE : stoodAt + doubled(FIRST_RETRY) / 2;
    }

    /** A limit in nanoseconds, doubled for each setback. */
    long doubled(Duration limit) {
        return limit.toNanos() << Math.min(setbacks, MOST_DOUBLINGS);
    }
}
