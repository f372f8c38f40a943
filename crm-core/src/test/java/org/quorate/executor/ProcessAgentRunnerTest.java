package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.quorate.agent.AgentAction.MONITOR;
import static org.quorate.agent.AgentAction.RELOAD_AGENT;
import static org.quorate.agent.AgentAction.START;
import static org.quorate.agent.AgentAction.STOP;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentOutcome.CouldNotRun;
import org.quorate.agent.AgentOutcome.Exited;
import org.quorate.agent.AgentOutcome.NotInstalled;
import org.quorate.agent.AgentOutcome.TimedOut;
import org.quorate.agent.ExitCode;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.model.AgentName;

class ProcessAgentRunnerTest {

    private ExecutorFixture shop;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** The JVM raises its own limit to the maximum. */
    @Test
    void givesAgentsTheLimitOfOpenFilesThatTheDaemonWasStartedWith(@TempDir Path folder) throws IOException {
        try (var limited = ExecutorFixture.withOpenFiles(folder, "123")) {
            var agent = limited.agent("limits", "ulimit -S -n >\"$HA_RSCTMP/soft\"; ulimit -H -n "
                    + ">\"$HA_RSCTMP/hard\"; tr '\\0' '\\n' </proc/$$/environ >\"$HA_RSCTMP/env\"");

            limited.run(agent, START);

            assertThat(limited.file("soft")).hasContent("123");
            assertThat(Files.readString(limited.file("hard"))).isNotEqualTo("123\n");
            assertThat(Files.readString(limited.file("env"))).doesNotContain("QUORATE_OPEN_FILES");
        }
    }

    private static final String METADATA = """
            if [ "$1" = meta-data ]; then cat <<END
            <?xml version="1.0"?>
            <resource-agent name="x"><version>1.1</version><longdesc>x</longdesc><shortdesc>x</shortdesc>
            <parameters><parameter name="fixed" unique="1"><content type="string"/></parameter>
            <parameter name="free" %s><content type="string"/></parameter></parameters>
            <actions><action name="start" timeout="20s"/><action name="%s" timeout="20s"/></actions>
            </resource-agent>
            END
            else echo "$1" >>"$HA_RSCTMP/words"; fi""";

    /** Covers both OCF 1.1 and older metadata. */
    @ParameterizedTest
    @CsvSource({"reload-agent, reloadable='1', free", "reload-agent, '', ''", "reload, '', free",
            "monitor, reloadable='1', ''"})
    void reportsTheReloadableParameters(String action, String trait, String free)
            throws IOException {
        var agent = shop.describedAgent("reloads", METADATA.formatted(trait, action));

        var started = shop.result(shop.submit(ExecutorFixture.call(agent, START, Map.of())));

        assertThat(String.join(" ", started.reloadable())).isEqualTo(free);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reload-agent", "reload"})
    void reloadsWithTheActionThatTheAgentSupports(String word) throws IOException {
        var agent = shop.describedAgent("reloads", METADATA.formatted("", word));

        assertThat(shop.run(agent, RELOAD_AGENT).code()).isEqualTo(ExitCode.OK);

        assertThat(shop.file("words")).hasContent(word);
    }

    @Test
    void givesExactlyTheEnvironmentOfTheContract() throws IOException {
        var agent = shop.agent("env",
                "tr '\\0' '\\n' </proc/$$/environ >\"$HA_RSCTMP/env\"; umask >\"$HA_RSCTMP/umask\"");
        var call = new AgentCall("web:1", agent, START,
                new TreeMap<>(Map.of("ip", "10.0.0.1", "OCF_CHECK_LEVEL", "10", "odd-name", "x=y \u00fc")),
                new TreeMap<>(Map.of("on-node", "n1")), Duration.ofSeconds(20));

        assertThat(shop.run(call).code()).isEqualTo(ExitCode.OK);

        var lines = Files.readAllLines(shop.file("env"));
        assertThat(lines).contains("OCF_RESKEY_ip=10.0.0.1", "OCF_CHECK_LEVEL=10",
                "OCF_RESKEY_odd-name=x=y \u00fc",
                "OCF_RESKEY_CRM_meta_on_node=n1", "OCF_RESKEY_CRM_meta_timeout=20000",
                "OCF_RESOURCE_INSTANCE=web:1", "OCF_RESOURCE_TYPE=env", "OCF_RESOURCE_PROVIDER=quorate",
                "OCF_ROOT=/usr/lib/ocf", "OCF_RA_VERSION_MAJOR=1", "OCF_RA_VERSION_MINOR=1",
                "OCF_EXIT_REASON_PREFIX=ocf-exit-reason:", "LC_ALL=C", "QUORATE_RESOURCE=web:1",
                "QUORATE_NODE=" + shop.settings.nodeToken(),
                "HA_RSCTMP=" + shop.settings.folders().agentState());
        assertThat(lines).noneMatch(line -> line.startsWith("HOME=") || line.startsWith("HA_LOGFACILITY"));
        assertThat(lines)
                .anyMatch(line -> line.startsWith("PATH=" + shop.settings.folders().helpers() + ":"));
        assertThat(shop.file("umask")).hasContent("0026");
    }

    @Test
    void leadsItsOwnSession() throws IOException {
        var agent = shop.agent("session", "read -r s </proc/self/stat; echo \"$s\" >\"$HA_RSCTMP/stat\"");

        shop.run(agent, START);

        var stat = ProcessTable.Stat.parse(Files.readString(shop.file("stat"))).orElseThrow();
        assertThat(stat.group()).isEqualTo(stat.pid());
        assertThat(stat.session()).isEqualTo(stat.pid());
    }

    @Test
    void keepsTheLastExitReasonAndTheOutput() throws IOException {
        var agent = shop.agent("reason", """
                echo out
                echo ocf-exit-reason:first >&2
                echo ocf-exit-reason: second >&2
                exit 6""");

        var exited = (Exited) shop.run(agent, START);

        assertThat(exited.code()).isEqualTo(ExitCode.CONFIGURED);
        assertThat(exited.exitReason()).isEqualTo("second");
        assertThat(exited.output()).contains("out\n", "first");
    }

    @ParameterizedTest
    @CsvSource({"77, ERROR, it exited with 77: no license", "126, ERROR, it exited with 126: no license",
            "200, ERROR, it exited with 200: no license", "137, ERROR, killed by signal 9: no license",
            "1, ERROR, no license", "5, NOT_INSTALLED, no license", "7, NOT_RUNNING, ''", "0, OK, ''"})
    void aFailureWithoutAReasonHasItsRealCodeAndTheLastLineOfStderr(int status, ExitCode code, String reason)
            throws IOException {
        var agent = shop.agent("odd", "echo first >&2; echo no license >&2; echo >&2; exit " + status);

        var exited = (Exited) shop.run(agent, START);

        assertThat(exited.code()).isEqualTo(code);
        assertThat(exited.exitReason()).isEqualTo(reason);
    }

    /** Any local user can read the arguments of a process. */
    @Test
    void noParameterIsEverAnArgument() throws IOException {
        var agent = shop.agent("secret", "for each in /proc/[0-9]*/cmdline; do tr '\\0' ' ' <\"$each\"; done"
                + " >\"$HA_RSCTMP/arguments\" 2>/dev/null; "
                + "ls -l \"$QUORATE_RUN/output\" >\"$HA_RSCTMP/output\"");
        var call = new AgentCall("db", agent, START,
                new TreeMap<>(Map.of("admin-password", "geh" + "eim=\n1", "passw.ord", "geh" + "eim2")),
                new TreeMap<>(), Duration.ofSeconds(20));

        assertThat(shop.run(call).code()).isEqualTo(ExitCode.OK);

        assertThat(Files.readString(shop.file("arguments"))).contains("secret start")
                .doesNotContain("geheim");
        assertThat(Files.readAllLines(shop.file("output"))).filteredOn(line -> line.startsWith("-"))
                .isNotEmpty().allMatch(line -> line.startsWith("-rw------- "));
    }

    @Test
    void killsTheWholeGroupWhenTimeIsUp() throws IOException {
        var agent = shop.agent("hang", "trap '' TERM; sleep 1000 & echo $! >\"$HA_RSCTMP/child\"; wait");

        var outcome = shop.run(ExecutorFixture.call(agent, START, Map.of()).within(Duration.ofMillis(700)));

        assertThat(outcome).isInstanceOf(TimedOut.class);
        ExecutorFixture.awaitDeath(shop.pidIn("child"));
    }

    @Test
    void doesNotWaitForAServiceThatHoldsItsOutput() throws IOException {
        var agent = shop.agent("holder", "setsid sleep 1000 & echo $! >\"$HA_RSCTMP/child\"");

        var result = shop.result(shop.submit(ExecutorFixture.call(agent, START, Map.of())));

        assertThat(result.outcome().code()).isEqualTo(ExitCode.OK);
        assertThat(result.endedAt().minus(result.startedAt())).isLessThan(Duration.ofSeconds(10));
        assertThat(ExecutorFixture.isAlive(shop.pidIn("child"))).isTrue();
    }

    @Test
    void letsAServiceWriteToTheOutputItInherited() throws IOException {
        var agent = shop.agent("writer", """
                setsid sh -c 'until [ -e "$HA_RSCTMP/go" ]; do sleep 0.01; done
                    head -c 300000 /dev/zero && echo fine >"$HA_RSCTMP/wrote"' &""");
        shop.run(agent, START);

        Files.createFile(shop.file("go"));

        shop.awaitFile("wrote");
    }

    @Test
    void keepsOnlyTheEndOfMuchOutput() throws IOException {
        var agent = shop.agent("loud", "head -c 3000000 /dev/zero | tr '\\0' x; echo the end");

        var exited = (Exited) shop.run(agent, START);

        assertThat(exited.output()).hasSize(64 * 1024).endsWith("the end\n");
        // The agent's meta-data call may still be running.
        await().until(() -> {
            try (var left = Files.list(shop.settings.output())) {
                return left.findAny().isEmpty();
            }
        });
    }

    @Test
    void distinguishesAMissingAgentFromANonExecutableOne() throws IOException {
        var agent = shop.agent("plain", "exit 0");
        assertThat(shop.settings.folders().ourAgents().resolve("quorate/plain").toFile().setExecutable(false,
                false)).isTrue();

        assertThat(shop.run(AgentName.ocf("quorate", "none"), START)).isInstanceOf(NotInstalled.class);
        assertThat(shop.run(agent, START).code()).isEqualTo(ExitCode.PERMISSION);
        assertThat(shop.run(new AgentName("upstart", "", "x"), START)).isInstanceOf(CouldNotRun.class);
    }

    @Test
    void runsOneOperationAtATimeForAResourceInTheOrderGiven() throws IOException {
        var agent = shop.agent("slow", """
                echo "begin $1" >>"$HA_RSCTMP/order"; sleep 0.1; echo "end $1" >>"$HA_RSCTMP/order\"""");

        shop.submit(ExecutorFixture.call(agent, START, Map.of()));
        shop.submit(ExecutorFixture.call(agent, MONITOR, Map.of()));
        shop.outcome(shop.submit(ExecutorFixture.call(agent, STOP, Map.of())));

        assertThat(Files.readAllLines(shop.file("order"))).containsExactly("begin start", "end start",
                "begin monitor", "end monitor", "begin stop", "end stop");
    }

    @Test
    void endsACancelledRun() throws IOException {
        var agent = shop.agent("hang", "echo $$ >\"$HA_RSCTMP/pid\"; sleep 1000");
        long running = shop.submit(ExecutorFixture.call(agent, START, Map.of()));
        long waiting = shop.submit(ExecutorFixture.call(agent, MONITOR, Map.of()));
        long pid = shop.pidIn("pid");

        shop.executor.runner().cancel(waiting);
        shop.executor.runner().cancel(running);

        assertThat(shop.outcome(running)).isInstanceOf(CouldNotRun.class);
        assertThat(shop.outcome(waiting)).isInstanceOf(CouldNotRun.class);
        ExecutorFixture.awaitDeath(pid);
    }

    @Test
    void givesEveryOutcomeACode() {
        AgentOutcome late = new TimedOut(Duration.ofSeconds(1), "");

        assertThat(late.code()).isEqualTo(ExitCode.ERROR);
        assertThat(new NotInstalled("x").code()).isEqualTo(ExitCode.NOT_INSTALLED);
        assertThat(late.repeats(new TimedOut(Duration.ofSeconds(2), "y"))).isTrue();
        assertThat(late.repeats(new Exited(ExitCode.ERROR, "", ""))).isFalse();
    }
}
