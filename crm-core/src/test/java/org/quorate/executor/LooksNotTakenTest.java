package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.Shortage;
import org.quorate.model.AgentName;

/** An agent that never ran, or whose shell could not fork, says nothing of its service. */
class LooksNotTakenTest {

    /** The real shell runs into a real limit, which does not hold for root. */
    private static final String CANNOT_FORK = """
            starve() {
                [ "$(id -u)" != 0 ] || set -- setpriv --reuid=65534
                "$@" prlimit --nproc=1 /bin/sh -c ': | :'
            }
            """;

    private ExecutorFixture node;
    private AgentName agent;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        node = ExecutorFixture.in(folder);
        agent = node.agent("db", CANNOT_FORK + """
                echo "$1" >>"$HA_RSCTMP/calls"
                [ ! -e "$HA_RSCTMP/short" ] || { starve; [ "$1" = stop ] || exit 7; exit 0; }
                [ ! -e "$HA_RSCTMP/dead" ] || exit 7""");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void monitor() {
        node.executor.monitors().repeat(1, ExecutorFixture.call(agent, AgentAction.MONITOR, Map.of()),
                Duration.ofMillis(100));
    }

    private void awaitReports(ExitCode... codes) {
        await().untilAsserted(() -> assertThat(node.monitored).extracting(result -> result.outcome().code())
                .isEqualTo(List.of(codes)));
    }

    private void awaitMoreCalls() throws IOException {
        node.awaitFile("calls");
        int before = Files.readAllLines(node.file("calls")).size();
        await().until(() -> Files.readAllLines(node.file("calls")).size() > before + 1);
    }

    private Path program() {
        return node.settings.folders().ourAgents().resolve("quorate/db");
    }

    @Test
    void aMonitorThatCannotForkIsDegradedUntilItCanLookAgain() throws IOException {
        Files.createFile(node.file("short"));
        monitor();
        awaitReports(ExitCode.DEGRADED);
        Files.delete(node.file("short"));

        awaitReports(ExitCode.DEGRADED, ExitCode.OK);
    }

    @Test
    void aMonitorWhoseAgentIsGoneIsDegraded() throws IOException {
        Files.delete(program());
        monitor();

        awaitReports(ExitCode.DEGRADED);
    }

    @Test
    void aMonitorThatCannotLookTakesBackNoFailure() throws IOException {
        Files.createFile(node.file("dead"));
        monitor();
        awaitReports(ExitCode.NOT_RUNNING);
        Files.createFile(node.file("short"));
        awaitMoreCalls();

        awaitReports(ExitCode.NOT_RUNNING);
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP", "DEMOTE", "MONITOR"})
    void anActionThatCannotForkIsRepeated(AgentAction action) throws IOException {
        Files.createFile(node.file("short"));
        long ticket = node.submit(ExecutorFixture.call(agent, action, Map.of()));
        awaitMoreCalls();
        assertThat(node.results).isEmpty();
        Files.delete(node.file("short"));

        assertThat(node.outcome(ticket).code()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aStopThatNeverRunsFailsAtItsTimeoutThoughItsAgentExitsWithZero() throws IOException {
        Files.createFile(node.file("short"));

        assertThat(node.run(
                ExecutorFixture.call(agent, AgentAction.STOP, Map.of()).within(Duration.ofSeconds(3))))
                .isInstanceOf(AgentOutcome.CouldNotRun.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /usr/lib/ocf/db: 12: Cannot fork | true
            /usr/lib/ocf/db: line 3: fork: Resource temporarily unavailable | true
            /usr/lib/ocf/db: fork: Cannot allocate memory | true
            ps: error while loading shared libraries: libc.so.6: cannot open it: Error 24 | true
            /usr/lib/ocf/db: fork: retry: Resource temporarily unavailable | false
            psql: error: could not fork new process for connection: Cannot allocate memory | false
            db: error while loading shared libraries: libpq.so.5: No such file or directory | false
            """)
    void onlyTheShellsOwnComplaintCounts(String line, boolean counts) {
        assertThat(!Shortage.complaintIn("before\n" + line + "\nafter\n").isEmpty()).isEqualTo(counts);
    }
}
