package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockSkewTest {

    private static final long SECOND = 1_000_000_000L;

    private final ClockSkew skew = new ClockSkew();

    @Test
    void datagramsThatCutsHaveHeldBackAreNoSkew() {
        for (long healed = 10 * SECOND; healed < 60 * SECOND; healed += 5 * SECOND) {
            for (long lateMs = 2050; lateMs > 0; lateMs -= 400) {
                assertThat(skew.lasts(lateMs, healed)).isFalse();
            }
        }
    }

    @Test
    void aBacklogThatAStarvedThreadReadsSlowlyIsNoSkew() {
        for (int second = 0; second < 10; second++) {
            assertThat(skew.lasts(1100 + 300L * second, second * SECOND)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1001, -1001})
    void aWrongClockCountsAfterThreeSecondsAndUntilItIsSet(long apartMs) {
        assertThat(skew.lasts(apartMs, 10 * SECOND)).isFalse();
        assertThat(skew.lasts(apartMs, 12 * SECOND)).isFalse();
        assertThat(skew.lasts(apartMs, 13 * SECOND)).isTrue();
        assertThat(skew.lasts(0, 14 * SECOND)).isFalse();
    }
}
