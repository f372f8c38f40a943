package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.model.AgentName;

class FailuresInARowTest {

    private static FailuresInARow of(Map<String, String> meta) {
        return FailuresInARow.of(new AgentCall("db", AgentName.ocf("quorate", "Dummy"), AgentAction.MONITOR,
                new TreeMap<>(), new TreeMap<>(meta), Duration.ofSeconds(1)));
    }

    private static List<Integer> told(Map<String, String> meta, int... exits) {
        var row = of(meta);
        var told = new ArrayList<Integer>();
        for (int exit : exits) {
            var run = new AgentOutcome.Exited(ExitCode.of(exit), "", "");
            row = row.after(run);
            told.add(row.told(run).code().number());
        }
        return told;
    }

    @Test
    void theFirstFailureCountsByDefault() {
        assertThat(told(Map.of(), 0, 1, 7)).containsExactly(0, 1, 7);
    }

    @Test
    void aSuccessBeginsTheCountAgain() {
        assertThat(told(Map.of("fall", "3"), 1, 7, 0, 1, 1, 7, 1)).containsExactly(190, 190, 0, 190, 190, 7,
                1);
    }

    @Test
    void aPromotedInstanceStaysPromoted() {
        assertThat(told(Map.of("fall", "2", "role", "Master"), 8, 9, 9)).containsExactly(8, 191, 9);
    }

    @Test
    void anUnexpectedPromotionIsReportedAtOnce() {
        assertThat(told(Map.of("fall", "5"), 9, 8)).containsExactly(9, 8);
    }

    @Test
    void aTimeoutIsOneOfTheFailures() {
        var run = new AgentOutcome.TimedOut(Duration.ofSeconds(1), "");

        assertThat(of(Map.of("fall", "2")).after(run).told(run)).isEqualTo(new AgentOutcome.Exited(
                ExitCode.DEGRADED, "monitor failure 1 of 2 in a row (fall): timed out", ""));
    }
}
