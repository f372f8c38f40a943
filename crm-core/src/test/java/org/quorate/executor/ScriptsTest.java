package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.agent.AgentAction.MONITOR;
import static org.quorate.agent.AgentAction.PROMOTE;
import static org.quorate.agent.AgentAction.START;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.AgentName;

/** Tests init scripts and Heartbeat 1 scripts: their arguments and results. */
class ScriptsTest {

    @TempDir
    private Path folder;

    @AutoClose
    private ExecutorFixture shop;

    @BeforeEach
    void open() throws IOException {
        shop = ExecutorFixture.in(folder);
    }

    private void script(String name, String text) throws IOException {
        var file = folder.resolve("etc").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private AgentOutcome run(String agent, AgentAction action, Map<String, String> parameters) {
        return shop.run(ExecutorFixture.call(AgentName.parse(agent).orElseThrow(), action, parameters));
    }

    /** LSB core 5.0, "Init Script Actions"; 150 and 151 as Pacemaker has them. */
    @ParameterizedTest
    @CsvSource({"MONITOR, 0, OK", "MONITOR, 3, NOT_RUNNING", "MONITOR, 4, ERROR",
            "MONITOR, 150, NOT_INSTALLED",
            "START, 0, OK", "START, 5, NOT_INSTALLED", "STOP, 1, ERROR", "STOP, 99, ERROR"})
    void anInitScriptIsUnderstoodByItsExitCode(AgentAction action, int exit, ExitCode meaning)
            throws IOException {
        script("init.d/web",
                "[ \"$*\" = " + (action == MONITOR ? "status" : action.word()) + " ] && exit " + exit
                        + "\nexit 77");

        assertThat(run("lsb:web", action, Map.of()).code()).isEqualTo(meaning);
        assertThat(run("service:web", action, Map.of()).code()).isEqualTo(meaning);
    }

    /** The exit code of a Heartbeat script's status action is ignored. */
    @ParameterizedTest
    @CsvSource({"running, 3, OK", "endpoint OK, 1, OK", "'web is running (pid 12)', 0, OK",
            "stopped, 0, NOT_RUNNING", "web is not running, 0, NOT_RUNNING", "'', 0, NOT_RUNNING",
            "OK: it is stopped, 0, NOT_RUNNING"})
    void aScriptOfHeartbeatSaysWhetherItRuns(String said, int exit, ExitCode meaning) throws IOException {
        script("ha.d/resource.d/web", "echo '" + said + "'; exit " + exit);

        assertThat(run("heartbeat:web", MONITOR, Map.of()).code()).isEqualTo(meaning);
    }

    /** Heartbeat used the same search order. */
    @Test
    void aScriptOfHeartbeatMayBeAnInitScript() throws IOException {
        script("init.d/web", "echo OK");

        assertThat(run("heartbeat:web", MONITOR, Map.of()).code()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aHeartbeatScriptGetsItsParametersBeforeTheAction() throws IOException {
        script("ha.d/resource.d/web", "for each; do echo \"[$each]\"; done >\"$QUORATE_RUN/told\"; exit 1");

        var outcome = run("heartbeat:web", START, Map.of("1", "a b", "10", "last", "2", "*"));

        assertThat(outcome.code()).isEqualTo(ExitCode.ERROR);
        assertThat(folder.resolve("run/told")).hasContent("""
                [a b]
                [*]
                []
                []
                []
                []
                []
                []
                []
                [last]
                [start]
                """);
        assertThat(run("heartbeat:web", PROMOTE, Map.of()).code()).isEqualTo(ExitCode.UNIMPLEMENTED);
    }

    @ParameterizedTest
    @CsvSource({"systemd:db@15-main, db@.service", "service:db@15-main.service, db@.service",
            "systemd:db@one.socket, db@.socket", "service:db, db.service", "systemd:db.mount, db.mount"})
    void aUnitIsFoundByItsFileOrItsTemplate(String agent, String file) throws IOException {
        script("systemd/system/" + file, "");

        assertThat(shop.executor.catalog().metadata(AgentName.parse(agent).orElseThrow()))
                .isInstanceOf(AgentCatalog.Lookup.Found.class);
    }

    @Test
    void scriptsAreFoundAndDescribed() throws IOException {
        script("ha.d/resource.d/web", "exit 0");
        script("init.d/db", "### BEGIN INIT INFO\n# Short-Description: a database\n### END INIT INFO");
        var catalog = shop.executor.catalog();

        assertThat(catalog.agents()).map(AgentName::toString).contains("heartbeat:web", "lsb:db");
        assertThat(catalog.metadata(AgentName.parse("lsb:db").orElseThrow()))
                .isInstanceOfSatisfying(AgentCatalog.Lookup.Found.class,
                        found -> assertThat(found.metadata().shortText()).isEqualTo("a database"));
        assertThat(catalog.metadata(AgentName.parse("systemd:srv-data.mount").orElseThrow()))
                .as("a unit without a file may be there all the same")
                .isInstanceOf(AgentCatalog.Lookup.Unreadable.class);
        assertThat(catalog.metadata(AgentName.parse("heartbeat:web").orElseThrow()))
                .isInstanceOfSatisfying(AgentCatalog.Lookup.Found.class,
                        found -> assertThat(found.metadata().parameter("2")).isPresent());
    }
}
