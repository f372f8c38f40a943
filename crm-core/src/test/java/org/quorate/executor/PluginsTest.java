package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.agent.AgentAction.MONITOR;
import static org.quorate.agent.AgentAction.PROMOTE;
import static org.quorate.agent.AgentAction.START;
import static org.quorate.agent.AgentAction.STOP;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.agent.AgentMetadata.Parameter;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.AgentName;

/** Tests Nagios plugins as resources: their arguments and exit codes. */
class PluginsTest {

    private static final AgentName WEB = AgentName.parse("nagios:check_web").orElseThrow();

    @TempDir
    private Path folder;

    @AutoClose
    private ExecutorFixture shop;

    @BeforeEach
    void open() throws IOException {
        shop = ExecutorFixture.in(folder);
    }

    private void plugin(String text) throws IOException {
        var file = folder.resolve("usr/lib/nagios/plugins/check_web");
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private AgentOutcome run(AgentAction action) {
        return shop.run(ExecutorFixture.call(WEB, action, Map.of()));
    }

    /** Monitoring Plugins Development Guidelines, "Plugin Return Codes". */
    @ParameterizedTest
    @CsvSource({"0, OK", "1, DEGRADED", "2, ERROR", "3, ERROR", "127, ERROR"})
    void aPluginIsUnderstoodByItsExitCode(int exit, ExitCode meaning) throws IOException {
        plugin("exit 0");
        assertThat(run(START).code()).isEqualTo(ExitCode.OK);
        plugin("echo 'WEB: 5 pages | pages=5;1;2'; echo more; exit " + exit);

        var outcome = run(MONITOR);

        assertThat(outcome.code()).isEqualTo(meaning);
        if (exit != 0) {
            assertThat(((AgentOutcome.Exited) outcome).exitReason()).isEqualTo("WEB: 5 pages");
        }
    }

    @Test
    void parametersAreOptions() throws IOException {
        plugin("for each; do echo \"[$each]\"; done >\"$QUORATE_RUN/told\"");

        shop.run(ExecutorFixture.call(WEB, START, Map.of("H", "a b", "port", "80", "ssl", "")));

        assertThat(folder.resolve("run/told")).hasContent("[-H]\n[a b]\n[--port=80]\n[--ssl]\n");
    }

    /** A plugin runs no service, so a probe reports whether the cluster has started the check. */
    @Test
    void aCheckRunsFromItsStartToItsStop() throws IOException {
        plugin("exit 0");
        assertThat(run(MONITOR).code()).isEqualTo(ExitCode.NOT_RUNNING);

        run(START);
        assertThat(run(MONITOR).code()).isEqualTo(ExitCode.OK);
        shop.startNextLife();
        assertThat(run(MONITOR).code()).isEqualTo(ExitCode.OK);
        plugin("exit 2");
        assertThat(run(STOP).code()).isEqualTo(ExitCode.OK);

        assertThat(run(MONITOR).code()).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(run(PROMOTE).code()).isEqualTo(ExitCode.UNIMPLEMENTED);
    }

    @Test
    void aStartWaitsUntilThePluginSucceeds() throws IOException {
        plugin("echo x >>\"$QUORATE_RUN/tries\"; [ \"$(wc -l <\"$QUORATE_RUN/tries\")\" -gt 2 ] || exit 2");

        assertThat(run(START).code()).isEqualTo(ExitCode.OK);

        assertThat(folder.resolve("run/tries")).hasContent("x\nx\nx\n");
    }

    @Test
    void aTimedOutStartReportsThePluginsOutput() throws IOException {
        plugin("echo 'WEB CRITICAL: no answer'; exit 2");

        var outcome = shop.run(new AgentCall("web", WEB, START, new TreeMap<>(), new TreeMap<>(),
                Duration.ofMillis(300)));

        assertThat(outcome).isInstanceOfSatisfying(AgentOutcome.Exited.class, exited -> {
            assertThat(exited.code()).isEqualTo(ExitCode.ERROR);
            assertThat(exited.exitReason()).isEqualTo("WEB CRITICAL: no answer");
        });
        assertThat(run(MONITOR).code()).isEqualTo(ExitCode.NOT_RUNNING);
    }

    @Test
    void aPluginIsFoundAndDescribedByItsHelp() throws IOException {
        plugin("""
                [ "$*" = --help ] && cat <<END
                check_web v1 (monitoring-plugins 2)
                Copyright somebody

                This plugin tests a web server. It needs
                its address.

                Usage:
                 check_web -H host

                Options:
                 -h, --help
                    Print detailed help screen
                 -H, --hostname=ADDRESS
                    Host name, or
                    address
                 --sni
                    Send the name
                 -p, --port=INTEGER
                    Port number
                END
                exit 3""");
        var catalog = shop.executor.catalog();

        assertThat(catalog.agents()).contains(WEB);
        assertThat(catalog.metadata(WEB)).isInstanceOfSatisfying(Lookup.Found.class, found -> {
            assertThat(found.metadata().shortText())
                    .isEqualTo("This plugin tests a web server. It needs its address.");
            assertThat(found.metadata().parameters()).extracting(Parameter::name)
                    .containsExactly("hostname", "sni", "port");
            assertThat(found.metadata().parameters().getFirst().longText())
                    .isEqualTo("Host name, or\naddress");
            assertThat(found.metadata().parameters().getLast().type()).isEqualTo("integer");
        });
    }
}
