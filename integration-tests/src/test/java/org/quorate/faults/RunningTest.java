package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the detection of overlaps and gaps between canary processes. */
class RunningTest {

    @Test
    void consecutiveRunsDoNotOverlap() {
        assertThat(Running.overlaps(
                List.of(new Running("n2", "web", 201, 300), new Running("n1", "web", 100, 200)))).isEmpty();
    }

    @Test
    void overlappingRunsAreDetected() {
        assertThat(Running.overlaps(
                List.of(new Running("n2", "web", 150, 300), new Running("n1", "web", 100, 200))))
                .singleElement()
                .asString().contains("n1", "n2", "for 50 us");
    }

    @Test
    void nestedRunsAreDetected() {
        assertThat(Running
                .overlaps(List.of(new Running("n1", "web", 100, 900), new Running("n2", "web", 150, 160),
                        new Running("n3", "web", 500, 600))))
                .hasSize(2);
    }

    @Test
    void overlappingRunsOnOneNodeAreDetected() {
        assertThat(Running.overlaps(
                List.of(new Running("n1", "web", 100, 200), new Running("n1", "web", 180, 190)))).hasSize(1);
    }

    @Test
    void theOutageIsTheLongestGapBeforeALaterRun() {
        var all = List.of(new Running("n1", "web", 0, 1_000), new Running("n2", "web", 3_000, 9_000),
                new Running("n1", "web", 19_000, 20_000), new Running("n1", "web", 21_000, 30_000));

        assertThat(Running.silence(all, 9_500)).hasValue(Duration.ofMillis(10));
        assertThat(Running.silence(all, 20_500)).hasValue(Duration.ofMillis(1));
        assertThat(Running.silence(all, 25_000)).isEmpty();
        assertThat(Running.silence(List.of(), 0)).isEmpty();
    }
}
