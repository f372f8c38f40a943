package org.quorate.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimingsTest {

    @Test
    void defaultsMatchTheDocumentedTable() {
        var times = Timings.DEFAULT;

        assertThat(times.failureDetection()).hasMillis(500);
        assertThat(times.lease()).hasMillis(300);
        assertThat(times.heartbeatPeriod()).hasMillis(100);
        assertThat(times.isolationBudget()).hasMillis(200);
        assertThat(times.stopping()).hasMillis(120);
        assertThat(times.guarding()).hasMillis(180);
        assertThat(times.takeoverWait()).hasMillis(515);
    }

    /** Each rule prevents either two owners of one resource or the needless loss of a lease. */
    @ParameterizedTest
    @ValueSource(longs = {200, 201, 250, 299, 300, 500, 777, 1000, 2000, 15_000, 59_999, 60_000})
    void everyAllowedFailureDetectionKeepsTheRules(long millis) {
        var times = Timings.from(Duration.ofMillis(millis));

        assertThat(times.lease().plus(times.isolationBudget())).isLessThanOrEqualTo(times.failureDetection());
        assertThat(times.heartbeatPeriod().multipliedBy(3)).isLessThanOrEqualTo(times.lease());
        assertThat(times.stopping()).isPositive().isLessThan(times.guarding());
        assertThat(times.guarding().plusMillis(20)).isLessThanOrEqualTo(times.isolationBudget());
        assertThat(times.takeoverWait()).isGreaterThan(times.lease().plus(times.isolationBudget()));
    }

    @Test
    void aWatchdogOfOneSecondNeedsAFailureDetectionOfSeven() {
        var takes = Duration.ofMillis(2500);

        assertThat(Timings.leastFor(takes)).hasSeconds(7);
        assertThat(Timings.from(Duration.ofSeconds(7)).suitsReset(takes)).isTrue();
        assertThat(Timings.from(Duration.ofMillis(6900)).suitsReset(takes)).isFalse();
    }

    @Test
    void refusesAFailureDetectionOutOfRange() {
        assertThatIllegalArgumentException().isThrownBy(() -> Timings.from(Duration.ofMillis(199)))
                .withMessage("failure detection of 199 ms is not in [200 ms, 60000 ms]");
        assertThatIllegalArgumentException().isThrownBy(() -> Timings.from(Duration.ofSeconds(61)));
    }
}
