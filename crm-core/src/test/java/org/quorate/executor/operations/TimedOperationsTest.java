package org.quorate.executor.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.launch.AgentRun;
import org.quorate.model.AgentName;
import org.quorate.model.OperationTimes;

class TimedOperationsTest {

    private final List<AgentAction> ran = new ArrayList<>();
    private final TimedOperations operations = new TimedOperations(
            InstantSource.fixed(Instant.parse("2026-01-01T12:00:00Z")), (call, _) -> {
                ran.add(call.action());
                return new AgentOutcome.Exited(ExitCode.OK, "", "");
            });

    private static AgentCall call(AgentAction action, Map<String, String> attributes) {
        var meta = OperationTimes.configured(attributes).meta();
        meta.put("interval", Long.toString(Duration.ofDays(1).toMillis()));
        return new AgentCall("db", AgentName.ocf("quorate", "Dummy"), action, new TreeMap<>(), meta,
                Duration.ofSeconds(20));
    }

    @Test
    void aMonitorThatIsNotDueReportsThePromotionResult() {
        var monitor = call(AgentAction.MONITOR, Map.of("start-delay", "1h"));
        operations.run(call(AgentAction.PROMOTE, Map.of()), new AgentRun());

        assertThat(operations.run(monitor, new AgentRun()).code()).isEqualTo(ExitCode.PROMOTED);
        assertThat(ran).containsExactly(AgentAction.PROMOTE);
        assertThat(operations.rest(monitor)).isPositive().isLessThanOrEqualTo(Duration.ofHours(1));
    }

    @Test
    void aResourceFoundRunningIsMonitoredAtOnceAndThenOnSchedule() {
        var monitor = call(AgentAction.MONITOR, Map.of("start-delay", "1h", "interval-origin", "02:00"));

        operations.run(monitor, new AgentRun());

        assertThat(ran).containsExactly(AgentAction.MONITOR);
        assertThat(operations.rest(monitor)).isEqualTo(Duration.ofHours(14));
    }

    @Test
    void aStartThatIsCancelledWhileItWaitsNeverRuns() throws InterruptedException {
        var run = new AgentRun();
        var thread = Thread.ofPlatform()
                .start(() -> operations.run(call(AgentAction.START, Map.of("start-delay", "1h")), run));
        await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);

        run.cancel();
        thread.join();

        assertThat(ran).isEmpty();
    }
}
