package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MonitorRoundsTest {

    private final MonitorRounds rounds = new MonitorRounds();

    private long restMs(long intervalMs, long tookMs, long nowMs) {
        return rounds.rest(Duration.ofMillis(intervalMs), Duration.ofMillis(tookMs), nowMs * 1_000_000)
                .toMillis();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"joins the round, 1000, 60, 80, 920", "comes closer, 1000, 60, 500, 900",
            "takes much longer, 1000, 91, 41, 1000", "has another interval, 900, 50, 150, 900",
            "ended sooner and is never put off, 1000, 50, -5, 1000"})
    void aSecondMonitor(String what, long intervalMs, long tookMs, long nowMs, long restMs) {
        assertThat(restMs(1000, 50, 0)).isEqualTo(1000);

        assertThat(restMs(intervalMs, tookMs, nowMs)).as(what).isEqualTo(restMs);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 150, 350, 525, 700, 1000})
    void monitorsFallIntoStepFromAnyPhaseAndThenKeepTheirInterval(long apartMs) {
        var ends = new PriorityQueue<>(List.of(0L, apartMs, 2 * apartMs));
        long rest = 0;
        while (ends.element() < 30_000) {
            long now = ends.remove();
            rest = restMs(1000, 50, now);
            assertThat(rest).isBetween(900L, 1000L);
            ends.add(now + rest + 50);
        }

        assertThat(Set.copyOf(ends)).hasSize(1);
        assertThat(rest).isEqualTo(1000);
    }

    @Test
    void rareMonitorsKeepTheirOwnTimes() {
        assertThat(List.of(restMs(10_000, 50, 0), restMs(10_000, 50, 100))).containsOnly(10_000L);
    }

    @Test
    void aLoneMonitorKeepsItsInterval() {
        assertThat(List.of(restMs(1000, 50, 0), restMs(1000, 50, 1050))).containsOnly(1000L);
    }
}
