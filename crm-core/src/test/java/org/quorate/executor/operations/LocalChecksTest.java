package org.quorate.executor.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.check.CheckSettings;
import org.quorate.executor.ExecutorFixture;

/** Tests checks as resources: their monitor results and their node attributes. */
class LocalChecksTest {

    private static final Duration INTERVAL = Duration.ofMillis(100);

    @TempDir
    private Path folder;

    @AutoClose
    private ExecutorFixture shop;

    private final List<String> said = new CopyOnWriteArrayList<>();

    @BeforeEach
    void open() throws IOException {
        shop = ExecutorFixture.in(folder);
        shop.executor.tell((attribute, value) -> said.add(attribute + "=" + value));
    }

    private AgentOutcome run(AgentAction action, Map<String, String> parameters) {
        return shop.run(ExecutorFixture.call(CheckSettings.AGENT, action, parameters));
    }

    private static Map<String, String> script(String command) {
        return Map.of("kind", "script", "target", command);
    }

    private void repeat(Map<String, String> parameters) {
        shop.executor.monitors().repeat(1,
                ExecutorFixture.call(CheckSettings.AGENT, AgentAction.MONITOR, parameters),
                INTERVAL);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(5)).until(condition);
    }

    @Test
    void aCheckRunsFromStartToStop() {
        var parameters = script("exit 3");

        assertThat(run(AgentAction.MONITOR, parameters).code()).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(run(AgentAction.START, parameters).code()).isEqualTo(ExitCode.OK);
        assertThat(said).containsExactly("web=0");
        assertThat(run(AgentAction.MONITOR, parameters).code()).isEqualTo(ExitCode.OK);
        assertThat(run(AgentAction.STOP, parameters).code()).isEqualTo(ExitCode.OK);
        assertThat(said).containsExactly("web=0", "web=");
        assertThat(run(AgentAction.STOP, parameters).code()).isEqualTo(ExitCode.OK);
        assertThat(run(AgentAction.MONITOR, parameters).code()).isEqualTo(ExitCode.NOT_RUNNING);
    }

    @Test
    void theAttributeFollowsTheTarget() throws IOException {
        var parameters = Map.of("kind", "tcp", "target", "127.0.0.1:1", "name", "port", "fall", "2");
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            parameters = new java.util.TreeMap<>(parameters);
            parameters.put("target", "127.0.0.1:" + server.getLocalPort());
            run(AgentAction.START, parameters);
            repeat(parameters);
            until(() -> shop.monitored.size() == 1);
            assertThat(said).containsOnly("port=1");
        }

        until(() -> shop.monitored.size() == 2);

        assertThat(said.getLast()).isEqualTo("port=0");
        assertThat(shop.monitored.getLast().outcome()).isEqualTo(new AgentOutcome.Exited(ExitCode.DEGRADED,
                "the check fails: " + parameters.get("target") + " refuses the connection", ""));
    }

    @Test
    void theCheckStateSurvivesADaemonRestart() throws IOException {
        var bad = Files.createFile(folder.resolve("bad"));
        var parameters = new java.util.TreeMap<>(script("test ! -e " + bad));
        parameters.put("rise", "1000");
        run(AgentAction.START, parameters);
        Files.delete(bad);

        shop.startNextLife();
        shop.executor.tell((attribute, value) -> said.add("anew " + attribute + "=" + value));
        assertThat(run(AgentAction.MONITOR, parameters).code()).isEqualTo(ExitCode.OK);
        repeat(parameters);

        until(() -> shop.monitored.size() == 1);
        assertThat(said).startsWith("web=0", "anew web=0").doesNotContain("anew web=1");
        assertThat(shop.monitored.getFirst().outcome()).isEqualTo(new AgentOutcome.Exited(ExitCode.DEGRADED,
                "the check fails: it exited with 1", ""));
    }

    @Test
    void aScriptReportsItsLastLineAndHasATimeout() {
        var slow = new java.util.TreeMap<>(script("sleep 1000"));
        slow.put("timeout", "100ms");

        assertThat(failure(script("echo no disk >&2; exit 4"))).isEqualTo("it exited with 4: no disk");
        assertThat(failure(slow)).isEqualTo("it did not end within 100ms");
        assertThat(failure(script("while :; do echo more; done & sleep 0.1; kill $!; exit 1")))
                .isEqualTo("it exited with 1: more");
    }

    @Test
    void anInterfaceCheckPassesIfTheLinkIsUp() {
        run(AgentAction.START, Map.of("kind", "interface", "target", "lo"));

        assertThat(said).containsExactly("web=1");
        assertThat(failure(Map.of("kind", "interface", "target", "no0")))
                .isEqualTo("there is no interface no0");
    }

    @ParameterizedTest
    @CsvSource({"/no/such/check.sh now, 1", "no-such-program, 1", "false, 0"})
    void aMissingScriptCanPass(String command, String value) {
        run(AgentAction.START, Map.of("kind", "script", "target", command, "pass_if_missing", "true"));

        assertThat(said).containsExactly("web=" + value);
    }

    @ParameterizedTest
    @CsvSource({"'', well, 1", "'', ill, 0", "'/bin/bash ', ill, 0"})
    void aScriptFailsWhereItWouldStopKeepalived(String shell, String health, String value)
            throws IOException {
        var file = Files.writeString(folder.resolve("check.sh"), """
                #!/bin/bash
                [[ $0 == */check.sh ]] || exit 1
                echo 'it is' "$1" | while read -r _ _ health; do
                    [ "$health" = well ] || /no/such/systemctl stop keepalived >/dev/null
                done
                exit 0
                """);

        run(AgentAction.START,
                Map.of("kind", "script", "target", shell + file + " " + health, "stops_keepalived", "true"));

        assertThat(said).containsExactly("web=" + value);
    }

    private String failure(Map<String, String> parameters) {
        run(AgentAction.START, parameters);
        try {
            var kept = Files.readString(shop.file("quorate-Check-web.state"));
            assertThat(kept).startsWith("FAILS 0 0 ");
            return kept.substring(10).strip();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** Starts more checks than the limit for other agents. */
    @Test
    void hangingChecksDoNotDelayOtherAgents() throws IOException {
        for (int i = 0; i < 20; i++) {
            var call = new org.quorate.agent.AgentCall("hangs-" + i, CheckSettings.AGENT, AgentAction.START,
                    new java.util.TreeMap<>(
                            Map.of("kind", "script", "target", "sleep 1000", "timeout", "1h")),
                    new java.util.TreeMap<>(), Duration.ofHours(1));
            shop.submit(call);
        }

        var agent = shop.agent("quick", "exit 0");

        assertThat(shop.run(agent, AgentAction.START).code()).isEqualTo(ExitCode.OK);
        assertThat(shop.results).hasSize(1);
    }

    @Test
    void wrongParametersAreAllNamedAndDoNotPreventAStop() {
        var wrong = Map.of("kind", "tcp", "target", "nowhere", "rise", "x", "name", "port");

        assertThat(run(AgentAction.START, wrong)).isEqualTo(new AgentOutcome.Exited(ExitCode.CONFIGURED,
                "target: 'nowhere' is not a host and port such as 127.0.0.1:3306 or [::1]:3306; rise: 'x' is"
                        + " not a number from 1 to 1000",
                ""));
        assertThat(run(AgentAction.STOP, wrong).code()).isEqualTo(ExitCode.OK);
        assertThat(said).containsExactly("port=");
    }
}
