package org.quorate.api.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.Hiccups;
import org.quorate.membership.Timings;

class DetectionAdviceTest {

    private static Optional<String> advice(long lateMs, long detectionMs) {
        return DetectionAdvice.of(new Hiccups(Duration.ofMillis(lateMs), Duration.ZERO),
                Timings.from(Duration.ofMillis(detectionMs)));
    }

    @ParameterizedTest
    @CsvSource({"134, 1000, 1s", "200, 1000, 1s", "620, 3500, 3500ms", "4000, 20000, 20s"})
    void advisesAValueThatOutlastsTwiceTheWorstAndIsThenContent(long lateMs, long advisedMs, String advised) {
        assertThat(advice(lateMs, 500).orElseThrow()).contains(lateMs + " ms late", "packets were lost")
                .endsWith("failure-detection=" + advised);
        assertThat(advice(lateMs, advisedMs)).isEmpty();
    }

    @Test
    void aFewLostDatagramsNeedNoAdvice() {
        assertThat(advice(133, 500)).isEmpty();
    }

    @Test
    void namesTheNodesOwnStall() {
        var seen = new Hiccups(Duration.ofMillis(620), Duration.ofMillis(600));

        assertThat(DetectionAdvice.of(seen, Timings.DEFAULT).orElseThrow())
                .contains("stood still for 600 ms");
    }
}
