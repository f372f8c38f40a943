package org.quorate.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.quorate.agent.AgentAction.MONITOR;
import static org.quorate.agent.AgentAction.PROMOTE;
import static org.quorate.agent.AgentAction.START;
import static org.quorate.agent.AgentAction.STOP;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import org.freedesktop.dbus.exceptions.DBusException;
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
import org.quorate.model.AgentName;

/** Tests units as resources, against a fake systemd on a private bus. */
@Tag("clusters")
class SystemdUnitsTest {

    @TempDir
    private Path folder;

    @AutoClose
    private FakeSystemd systemd;

    @AutoClose
    private SystemdUnits units;

    @BeforeEach
    void open() throws IOException, DBusException {
        systemd = FakeSystemd.start(folder);
        units = new SystemdUnits(systemd.address(), folder.resolve("units"), notes());
        systemd.states.put("web.service", "inactive");
    }

    private UnitNotes notes() {
        return new UnitNotes(folder.resolve("run"), Path.of("/groups"));
    }

    private AgentOutcome run(String type, AgentAction action) {
        return run(type, action, Duration.ofSeconds(20));
    }

    private AgentOutcome run(String type, AgentAction action, Duration timeout) {
        return units.run(new AgentCall("web", new AgentName("systemd", "", type), action, new TreeMap<>(),
                new TreeMap<>(), timeout), () -> false);
    }

    @Test
    void startsMonitorsAndStopsAUnit() {
        assertThat(run("web", MONITOR).code()).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(run("web", START).code()).isEqualTo(ExitCode.OK);
        assertThat(run("web.service", MONITOR).code()).isEqualTo(ExitCode.OK);
        assertThat(run("web", STOP).code()).isEqualTo(ExitCode.OK);
        assertThat(run("web", MONITOR).code()).isEqualTo(ExitCode.NOT_RUNNING);
    }

    /** Otherwise systemd would restart a failed unit that the cluster recovers elsewhere. */
    @Test
    void systemdDoesNotRestartAClusterManagedUnit() {
        run("web", START);
        var dropIn = folder.resolve("units/web.service.d/~quorate.conf");
        assertThat(dropIn).content().contains("Restart=no").contains("Before=quorated.service");
        assertThat(systemd.reloads.get()).isEqualTo(1);

        run("web", STOP);
        assertThat(dropIn).doesNotExist();
        await().until(() -> systemd.reloads.get() == 2);
    }

    @Test
    void theGuardianKnowsTheGroupOfAUnitThatIsStartingOrWasFound() {
        var note = folder.resolve("run/units/web");
        systemd.states.put("web@a.service", "inactive");
        systemd.results.put("web@a.service", FakeSystemd.NEVER);
        run("web@a", START, Duration.ofMillis(200));
        assertThat(note).hasContent("/groups/system.slice/system-web.slice/web@a.service");

        systemd.states.put("web.service", "active");
        run("web", MONITOR);
        assertThat(note).hasContent("/groups/box/system.slice/web.service");

        run("web", STOP);
        assertThat(note).doesNotExist();
    }

    @Test
    void theGuardianKnowsTheGroupOfAnInitScriptsUnit() throws IOException {
        Files.createDirectory(folder.resolve("units"));

        units.watchScript(new AgentCall("web", new AgentName("lsb", "", "nginx"), START, new TreeMap<>(),
                new TreeMap<>(), Duration.ofSeconds(20)), () -> false,
                () -> new AgentOutcome.Exited(ExitCode.OK, "", ""));

        assertThat(folder.resolve("run/units/web")).hasContent("/groups/system.slice/nginx.service");
    }

    /** A folder in the place of the note's draft fails a write, as a full run folder does. */
    @Test
    void aProbeNeedsNoRoomForANoteThatIsThere() throws IOException {
        run("web", START);
        Files.createDirectory(folder.resolve("run/units/.web"));

        assertThat(run("web", MONITOR).code()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aProbeOfAnInitScriptNeedsANoteOnlyIfItsServiceMayRun() throws IOException {
        Files.createDirectory(folder.resolve("units"));
        Files.createDirectories(folder.resolve("run/units/.web"));
        var probe = new AgentCall("web", new AgentName("lsb", "", "nginx"), MONITOR, new TreeMap<>(),
                new TreeMap<>(), Duration.ofSeconds(20));

        assertThat(
                units.watchScript(probe, () -> false,
                        () -> new AgentOutcome.Exited(ExitCode.NOT_RUNNING, "", "")).code())
                .isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(units.watchScript(probe, () -> false, () -> new AgentOutcome.Exited(ExitCode.OK, "", "")))
                .isInstanceOf(AgentOutcome.CouldNotRun.class);
    }

    @Test
    void aUnitThatTheGuardianHasClosedIsNotStarted() throws IOException {
        Files.createDirectories(folder.resolve("run/closed/web"));

        assertThat(run("web", START)).isInstanceOf(AgentOutcome.CouldNotRun.class);
        assertThat(systemd.states).containsEntry("web.service", "inactive");
        assertThat(notes().permit("web")).doesNotExist();
    }

    @Test
    void aProbeLetsGoOfAUnitThatTheGuardianHasKilled() throws IOException {
        run("web", START);
        Files.delete(notes().permit("web"));
        systemd.states.put("web.service", "failed");

        assertThat(run("web", MONITOR).code()).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(folder.resolve("units/web.service.d/~quorate.conf")).doesNotExist();
    }

    /** Systemd waits for the daemon to stop, and the daemon waits for its units. */
    @Test
    void aUnitIsStoppedWhileSystemdStopsTheDaemon() {
        run("web", START);
        systemd.states.put("quorated.service", "deactivating");

        assertThat(run("web", STOP, Duration.ofSeconds(2)).code()).isEqualTo(ExitCode.OK);
    }

    /** A reload is useless during shutdown, and would delay all other requests. */
    @Test
    void systemdIsNotReloadedDuringShutdown() {
        run("web", START);
        systemd.states.put("", "stopping");

        run("web", STOP);

        assertThat(systemd.reloads.get()).isEqualTo(1);
    }

    @Test
    void aRunningUnitWhoseFileIsGoneIsStopped() {
        run("web", START);
        systemd.loadStates.put("web.service", "not-found");

        assertThat(run("web", MONITOR).code()).isEqualTo(ExitCode.OK);
        assertThat(run("web", STOP).code()).isEqualTo(ExitCode.OK);

        assertThat(systemd.states).containsEntry("web.service", "inactive");
    }

    @Test
    void aBrokenUnitThatDoesNotRunIsStopped() {
        systemd.loadStates.put("web.service", "bad-setting");

        assertThat(run("web", STOP).code()).isEqualTo(ExitCode.OK);
    }

    @ParameterizedTest
    @CsvSource({"simple.service,failed", "web.service,inactive", "data.mount,inactive"})
    void aUnitThatDoesNotOutliveItsJobHasNotStarted(String unit, String state) {
        systemd.states.put(unit, "inactive");
        systemd.shortLived.put(unit, state);

        assertThat(run(unit, START)).isEqualTo(new AgentOutcome.Exited(ExitCode.ERROR,
                "it is " + state + " right after its start; see: systemctl status " + unit, ""));
    }

    @Test
    void aServiceThatCannotSayWhenItIsReadyIsWatchedWithinItsTimeout() {
        systemd.states.put("simple.service", "inactive");

        assertThat(run("simple", START, Duration.ofSeconds(2)).code()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aJobThatFailsFailsTheStart() {
        systemd.results.put("web.service", "failed");

        assertThat(run("web", START)).isEqualTo(new AgentOutcome.Exited(ExitCode.ERROR,
                "systemd's job ended with 'failed'; see: journalctl -u web.service", ""));
    }

    @Test
    void aUnitThatIsNotThereIsNotInstalledAndStopped() {
        assertThat(run("none", START)).isEqualTo(
                new AgentOutcome.NotInstalled("systemd has no unit none.service on this node"));
        assertThat(run("none", STOP).code()).isEqualTo(ExitCode.OK);
        assertThat(run("none", MONITOR).code()).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(run("web", PROMOTE).code()).isEqualTo(ExitCode.UNIMPLEMENTED);
    }

    @Test
    void aJobThatDoesNotEndTakesTheTimeoutAndNoMore() {
        systemd.results.put("web.service", FakeSystemd.NEVER);

        var limit = Duration.ofMillis(200);
        assertThat(run("web", START, limit)).isEqualTo(new AgentOutcome.TimedOut(limit, ""));
    }

    @Test
    void withoutABusTheReasonIsReported() {
        try (var nobody = new SystemdUnits("unix:path=" + folder.resolve("nobody"), folder, notes())) {
            var call = new AgentCall("web", new AgentName("systemd", "", "web"), MONITOR, new TreeMap<>(),
                    new TreeMap<>(), Duration.ofSeconds(20));
            assertThat(nobody.run(call, () -> false)).isInstanceOfSatisfying(AgentOutcome.CouldNotRun.class,
                    could -> assertThat(could.why()).contains("cannot be reached over D-Bus"));
        }
        assertThat(Files.exists(folder.resolve("nobody"))).isFalse();
    }
}
