package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.heartbeat.LogControl.NOT_QUIET;

import org.junit.jupiter.api.Test;
import org.quorate.membership.NodeName;

class QuiescenceTest {

    private static final NodeName ONE = new NodeName("n1");
    private static final NodeName OTHER = new NodeName("n2");
    private static final long TERM = 4;
    /** The JVM's clock may be negative. */
    private static final long NOW = -5_000_000_000L;
    private static final long ANSWER_ENDS = NOW + Quiescence.ANSWER_LASTS.toNanos();

    private final Quiescence quiescence = new Quiescence();

    @Test
    void onlyAFreshAgreementOfThatFollowerInThatTermCounts() {
        assertThat(quiescence.offer(ONE, TERM, NOW)).as("an earlier release never agrees").isFalse();
        quiescence.agreed(ONE, TERM, NOW);

        assertThat(quiescence.offer(ONE, TERM, ANSWER_ENDS - 1)).isTrue();
        assertThat(quiescence.offer(ONE, TERM, ANSWER_ENDS)).isFalse();
        assertThat(quiescence.offer(ONE, TERM + 1, NOW)).isFalse();
        assertThat(quiescence.offer(OTHER, TERM, NOW)).isFalse();
    }

    @Test
    void anOfferEndsUnlessItIsRenewed() {
        quiescence.offer(ONE, TERM, NOW);
        long end = NOW + Quiescence.OFFER_LASTS.toNanos();

        assertThat(quiescence.termFor(ONE, end - 1)).isEqualTo(TERM);
        assertThat(quiescence.termFor(ONE, end)).isEqualTo(NOT_QUIET);
        assertThat(quiescence.termFor(OTHER, NOW)).isEqualTo(NOT_QUIET);
        assertThat(quiescence.isQuiet(NOW)).isTrue();
        assertThat(quiescence.isQuiet(end)).isFalse();
        quiescence.withdraw(ONE);
        assertThat(quiescence.isQuiet(NOW)).isFalse();
        assertThat(quiescence.termFor(ONE, NOW)).isEqualTo(NOT_QUIET);
    }

    @Test
    void aFollowerAgreesOnlyWhileItHearsItsLeader() {
        quiescence.agree(ONE, TERM, NOW);

        assertThat(quiescence.termFor(ONE, ANSWER_ENDS - 1)).isEqualTo(TERM);
        assertThat(quiescence.termFor(ONE, ANSWER_ENDS)).isEqualTo(NOT_QUIET);
    }
}
