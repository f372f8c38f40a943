package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.executor.ExecutorFixture.isAlive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.ExitCode;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.folders.ExecutorSettings.Tracking;

@Tag("clusters")
class PausesTest {

    private ExecutorFixture shop;
    private Pauses pauses;
    private long web;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder, Tracking.CGROUPS);
        pauses = shop.executor.pauses();
        assumeTrue(pauses.obstacle().isEmpty(), "needs a writable cgroup v2");
        web = shop.service("web");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    private boolean pause() {
        var isCertain = new CompletableFuture<Boolean>();
        pauses.pause("web", isCertain::complete);
        return isCertain.orTimeout(20, TimeUnit.SECONDS).join();
    }

    private boolean resume() throws IOException {
        var runs = new CompletableFuture<Boolean>();
        pauses.resume(call(AgentAction.START, "exit 1"), runs::complete);
        return runs.orTimeout(20, TimeUnit.SECONDS).join();
    }

    private AgentCall call(AgentAction action, String script) throws IOException {
        return ExecutorFixture.call(shop.agent(action.word(), script), action, Map.of());
    }

    private Path record() {
        return shop.settings.folders().run().resolve("paused/web");
    }

    @Test
    void aControlGroupLastsOnlyAsLongAsItsResourceHasProcesses() throws IOException {
        var group = shop.groups().resolve("web");
        shop.run(shop.agent("lazy", "exit 0"), AgentAction.STOP);
        assertThat(group).exists();

        shop.executor.processes().kill("web");
        shop.run(shop.agent("lazy", "exit 0"), AgentAction.STOP);
        assertThat(group).doesNotExist();

        shop.run(shop.agent("absent", "exit 7"), AgentAction.MONITOR);
        assertThat(group).doesNotExist();
    }

    @Test
    void theSameProcessRunsAfterAPause() throws IOException {
        assertThat(pause()).isTrue();
        assertThat(pause()).isTrue();
        assertThat(shop.isFrozen("web")).isTrue();
        assertThat(record()).exists();

        assertThat(resume()).isTrue();

        assertThat(shop.isFrozen("web")).isFalse();
        assertThat(isAlive(web)).isTrue();
        assertThat(record()).doesNotExist();
    }

    @Test
    void aProcessThatTheKernelDoesNotMoveIntoTheGroupMakesItAKill() throws IOException {
        shop.run(shop.detached("web", ""));
        long outside = shop.pidIn("service.pid");
        shop.leaveGroup(outside);
        Files.createFile(shop.settings.folders().run().resolve("outside/web"));

        assertThat(pause()).isFalse();

        assertThat(isAlive(web) || isAlive(outside)).isFalse();
        assertThat(resume()).isFalse();
    }

    @Test
    void aRunningMonitorEndsSilentlyAndRunsAgainAfterTheResume() throws IOException {
        shop.executor.monitors().repeat(99, call(AgentAction.MONITOR, """
                [ -e "$HA_RSCTMP/agent" ] && exit 0
                echo $$ >"$HA_RSCTMP/agent"; sleep 1000"""), Duration.ofHours(1));
        long agent = shop.pidIn("agent");

        assertThat(pause()).isTrue();
        ExecutorFixture.awaitDeath(agent);
        assertThat(resume()).isTrue();

        await().until(() -> !shop.monitored.isEmpty());
        assertThat(shop.monitored).extracting(result -> result.outcome().code()).containsExactly(ExitCode.OK);
    }

    @Test
    void aStopFindsThePausedProcessDeadAndItNeverRanAgain() throws Exception {
        shop.run(call(AgentAction.START, """
                (trap 'touch "$HA_RSCTMP/woke"' USR1; sh -c 'echo $PPID' >"$HA_RSCTMP/busy"
                    while :; do sleep 1 & wait; done) &"""));
        long busy = shop.pidIn("busy");
        pause();
        new ProcessBuilder("kill", "-USR1", Long.toString(busy)).start().waitFor();

        var outcome = shop.run(call(AgentAction.STOP, "! grep -s 'State:.[^Z]' /proc/" + web + "/status"));

        assertThat(outcome.code()).isEqualTo(ExitCode.OK);
        assertThat(shop.file("woke")).doesNotExist();
        assertThat(record()).doesNotExist();
    }

    @Test
    void aNodeWithoutCgroupsSaysWhyAndKills(@TempDir Path folder) throws IOException {
        shop.close();
        shop = ExecutorFixture.in(folder, Tracking.MARKS);
        pauses = shop.executor.pauses();
        long service = shop.service("web");

        assertThat(pauses.obstacle()).contains("its settings say tracking = marks");
        assertThat(pause()).isFalse();
        assertThat(isAlive(service)).isFalse();
    }
}
