package org.quorate.executor.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.FakeFenceAgent;
import org.quorate.model.AgentName;

class RegisteredDevicesTest {

    private static final AgentName DEVICE = new AgentName("stonith", "", "fence_test");

    private ExecutorFixture shop;
    private FakeFenceAgent agent;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        agent = new FakeFenceAgent(folder.resolve("fence"));
        shop = ExecutorFixture.withFenceAgents(folder, folder.resolve("fence"));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    private AgentOutcome run(AgentAction action, Map<String, String> parameters) {
        return shop.run(ExecutorFixture.call(DEVICE, action, parameters));
    }

    @Test
    void probesAndStopsWithoutItsAgent() throws IOException {
        assertThat(run(AgentAction.MONITOR, Map.of()).code()).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(run(AgentAction.STOP, Map.of()).code()).isEqualTo(ExitCode.OK);

        assertThat(agent.asked()).isEmpty();
    }

    @Test
    void asksWhetherTheDeviceAnswersAsItStarts() throws IOException {
        var started = run(AgentAction.START, Map.of("ip", "bmc", "pcmk_host_list", "n1", "action", "off"));

        assertThat(started.code()).isEqualTo(ExitCode.OK);
        assertThat(agent.asked()).containsExactly("action=monitor ip=bmc ");
        assertThat(run(AgentAction.MONITOR, Map.of()).code()).isEqualTo(ExitCode.OK);
        run(AgentAction.STOP, Map.of());
        assertThat(run(AgentAction.MONITOR, Map.of()).code()).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(agent.asked()).hasSize(1);
    }

    @Test
    void doesNotStartWhereTheDeviceDoesNotAnswer() {
        var started = run(AgentAction.START, Map.of("mode", "fail", "pcmk_monitor_retries", "0"));

        assertThat(started).isInstanceOfSatisfying(AgentOutcome.Exited.class,
                exited -> assertThat(exited.exitReason()).contains("no such plug"));
        assertThat(run(AgentAction.MONITOR, Map.of()).code()).isEqualTo(ExitCode.NOT_RUNNING);
    }

    @Test
    void aRecurringMonitorQueriesTheDevice() throws IOException {
        run(AgentAction.START, Map.of());

        shop.executor.monitors().repeat(7, ExecutorFixture.call(DEVICE, AgentAction.MONITOR, Map.of()),
                Duration.ofMillis(100));

        await().atMost(Duration.ofSeconds(20)).until(() -> agent.asked().size() > 2);
        assertThat(agent.asked()).containsOnly("action=monitor ");
        assertThat(shop.monitored).extracting(result -> result.outcome().code()).containsExactly(ExitCode.OK);
    }

    @Test
    void aDeepMonitorQueriesEachTarget() throws IOException {
        var parameters = Map.of("pcmk_host_map", "n1:4;n2:7");
        run(AgentAction.START, parameters);
        var call = new AgentCall("web", DEVICE, AgentAction.MONITOR,
                new TreeMap<>(Map.of("pcmk_host_map", "n1:4;n2:7", "OCF_CHECK_LEVEL", "10")),
                new TreeMap<>(Map.of("on_node", "n2")), Duration.ofSeconds(20));

        shop.executor.monitors().repeat(7, call, Duration.ofMinutes(1));

        await().atMost(Duration.ofSeconds(20)).until(() -> !shop.monitored.isEmpty());
        assertThat(agent.asked()).containsExactly("action=monitor ", "action=monitor ",
                "action=status nodename=n1 plug=4 ", "action=status nodename=n2 plug=7 ");
        assertThat(shop.monitored.getFirst().outcome()).isInstanceOfSatisfying(AgentOutcome.Exited.class,
                exited -> assertThat(exited.exitReason()).contains("n2, which asks, is off"));
    }

    @Test
    void aRegistrationSurvivesADaemonRestart() throws IOException {
        run(AgentAction.START, Map.of());

        shop.startNextLife();

        assertThat(run(AgentAction.MONITOR, Map.of()).code()).isEqualTo(ExitCode.OK);
    }
}
