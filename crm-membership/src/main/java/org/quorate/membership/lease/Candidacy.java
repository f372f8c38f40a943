package org.quorate.membership.lease;

import java.time.Duration;

/**
 * Paces a voter's attempts to get a working leader. Each attempt that does not make the log advance doubles
 * the time that the next one gets, so that a slow election or a long transfer can finish.
 *
 * @param setbacks how often this voter has stood or resigned since its log last advanced
 * @param stoodAt when it last stood, or {@link Majority#NONE}
 * @param leaderSoughtAt when its leader last asked for a leader itself, or {@link Majority#NONE}
 */
record Candidacy(int setbacks, long stoodAt, long leaderSoughtAt, Unrest unrest) {

    static final Candidacy NONE = new Candidacy(0, Majority.NONE, Majority.NONE, Unrest.NONE);

    /** How long the others leave a candidate alone, before any doubling. */
    static final Duration TURN = Duration.ofMillis(600);
    /** The pause after a failed turn, in which the next candidates begin theirs. */
    private static final Duration REST = Duration.ofMillis(750);
    private static final int MOST_DOUBLINGS = 4;

    Candidacy stood(long now) {
        return new Candidacy(setbacks + 1, now, leaderSoughtAt, unrest);
    }

    Candidacy resigned() {
        return new Candidacy(setbacks + 1, stoodAt, leaderSoughtAt, unrest);
    }

    Candidacy advanced() {
        return new Candidacy(0, Majority.NONE, leaderSoughtAt, unrest);
    }

    Candidacy withLeaderSoughtAt(long at) {
        return new Candidacy(setbacks, stoodAt, at, unrest);
    }

    Candidacy with(Unrest next) {
        return new Candidacy(setbacks, stoodAt, leaderSoughtAt, next);
    }

    /** When this voter's turn as a candidate ends; far in the past if it has not stood. */
    long turnEndsAt() {
        return stoodAt + doubled(TURN) / 2;
    }

    /** The earliest time for the next candidacy. */
    long retryAt() {
        return turnEndsAt() + REST.toNanos();
    }

    /** A limit in nanoseconds, doubled for each setback. */
    long doubled(Duration limit) {
        return limit.toNanos() << Math.min(setbacks, MOST_DOUBLINGS);
    }
}
