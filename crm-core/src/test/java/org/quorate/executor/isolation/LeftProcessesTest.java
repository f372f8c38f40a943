package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.agent.AgentAction.MONITOR;
import static org.quorate.agent.AgentAction.START;
import static org.quorate.agent.AgentAction.STOP;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.launch.Keeper;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;

/** The agents here know nothing of their workers: a stop does nothing, and a probe finds nothing. */
@Tag("clusters")
class LeftProcessesTest {

    private static final String DEAF_WORKER = "env -i setsid sh -c 'trap \"\" TERM; exec sleep 1000' & "
            + "echo $! >worker";
    /** When the test says so, a child forks the worker and exits, as a daemon's does. */
    private static final String LATE_WORKER = """
            env -i setsid sh -c 'sh -c "$0"; exec sleep 1000' 'echo $$ >login
                until [ -e go ]; do sleep 0.01; done
                setsid sleep 1000 & echo $! >worker' &""";

    @AutoClose
    private ExecutorFixture shop;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder, Tracking.CGROUPS);
        assumeTrue(shop.executor.pauses().obstacle().isEmpty(), "needs a writable cgroup v2");
    }

    private AgentOutcome run(String agent, String isolation, AgentAction action, String start)
            throws IOException {
        var name = shop.agent(agent,
                "cd \"$HA_RSCTMP\"\ncase $1 in\nstart) " + start + "\n;;\nmonitor) exit 7 ;;\nesac");
        return shop.run(new AgentCall("web", name, action, new TreeMap<>(),
                new TreeMap<>(Map.of("isolation", isolation)), Duration.ofSeconds(20)));
    }

    private AgentOutcome run(AgentAction action, String start) throws IOException {
        return run("anything", "", action, start);
    }

    /** Notify calls its scripts in the background, also at its stop. */
    @ParameterizedTest
    @CsvSource({"anything, '', false", "anything, fence, true", "Notify, kill, true"})
    void aStopEndsWhatIsLeftIfAKillIsTheGuard(String agent, String isolation, boolean stays)
            throws IOException {
        run(agent, isolation, START, DEAF_WORKER);
        long worker = shop.pidIn("worker");

        assertThat(run(agent, isolation, STOP, ":").code()).isEqualTo(ExitCode.OK);

        assertThat(ExecutorFixture.isAlive(worker)).isEqualTo(stays);
    }

    @Test
    void aProbeThatFindsOnlyAWorkerFailsAndTouchesNothing() throws IOException {
        assertThat(run(MONITOR, ":").code()).isEqualTo(ExitCode.NOT_RUNNING);
        run(START, DEAF_WORKER + "; sleep 0.02");
        long worker = shop.pidIn("worker");

        assertThat(run(MONITOR, ":")).isInstanceOfSatisfying(AgentOutcome.Exited.class, probe -> {
            assertThat(probe.code()).isEqualTo(ExitCode.ERROR);
            assertThat(probe.exitReason()).contains("process " + worker);
        });
        assertThat(ExecutorFixture.isAlive(worker)).isTrue();
    }

    /** Returns a worker without marks, control group, session or parent of the resource. */
    private long detachLate() throws IOException {
        run(START, LATE_WORKER);
        long login = shop.pidIn("login");
        shop.leaveGroup(login);
        Files.createFile(shop.file("go"));
        ExecutorFixture.awaitDeath(login);
        return shop.pidIn("worker");
    }

    @Test
    void aStopEndsWhatHasDetachedThroughALogin() throws IOException {
        long worker = detachLate();

        run(STOP, ":");

        assertThat(ExecutorFixture.isAlive(worker)).isFalse();
    }

    @Test
    void theGuardianEndsWhatHasDetachedThroughALogin() throws IOException {
        long worker = detachLate();

        shop.executor.pauses().kill("web").join();

        ExecutorFixture.awaitDeath(worker);
    }

    @Test
    void theKeeperPassesTheAgentsEndOnAndGoesWithTheService() throws IOException {
        assertThat(run(START, "sleep 1000 & echo $! >worker; echo ocf-exit-reason:no >&2; exit 6"))
                .isEqualTo(new AgentOutcome.Exited(ExitCode.of(6), "no", "ocf-exit-reason:no\n"));
        long worker = shop.pidIn("worker");
        long keeper = ProcessTable.stat(worker).orElseThrow().parent();
        assertThat(Keeper.is(keeper)).isTrue();
        assertThat(shop.executor.processes().leaders("web")).containsExactly(worker);

        Posix.kill(worker);

        await().until(() -> !ExecutorFixture.isAlive(keeper));
    }
}
