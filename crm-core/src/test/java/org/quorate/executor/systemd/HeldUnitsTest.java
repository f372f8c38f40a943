package org.quorate.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.agent.AgentAction.MONITOR;
import static org.quorate.agent.AgentAction.START;
import static org.quorate.agent.AgentAction.STOP;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.types.UInt32;
import org.freedesktop.dbus.types.Variant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.ExitCode;
import org.quorate.executor.tracking.Doubt;
import org.quorate.model.AgentName;

/** A unit with isolation=kill must stay down after a kill, and leave nothing after a stop. */
@Tag("clusters")
class HeldUnitsTest {

    @TempDir
    private Path folder;
    @AutoClose
    private FakeSystemd systemd;
    @AutoClose
    private SystemdUnits units;

    @BeforeEach
    void open() throws IOException, DBusException {
        systemd = FakeSystemd.start(folder);
        units = new SystemdUnits(systemd.address(), folder.resolve("units"),
                new UnitNotes(folder.resolve("run"), folder.resolve("groups")));
        systemd.states.putAll(Map.of("web.service", "inactive", "web.timer", "inactive"));
        systemd.restarting.add("web.service");
    }

    private static AgentCall call(String agent, AgentAction action, String... meta) {
        return new AgentCall("web", AgentName.parse(agent).orElseThrow(), action, new TreeMap<>(),
                new TreeMap<>(meta.length == 0 ? Map.of("isolation", "kill") : Map.of(meta[0], meta[1])),
                Duration.ofSeconds(20));
    }

    private ExitCode run(String agent, AgentAction action, String... meta) {
        return units.run(call(agent, action, meta), () -> false).code();
    }

    @Test
    void aUnitThatRanBeforeIsTouchedOnlyWhenAKillMustEndIt() {
        systemd.states.put("web.service", "active");
        var probe = call("systemd:web", MONITOR);

        assertThat(run("systemd:web", MONITOR)).isEqualTo(ExitCode.OK);
        assertThat(units.held().isLoose(probe)).isTrue();
        assertThat(systemd.reloads).hasValue(0);

        assertThat(units.held().takeHold(probe)).isEmpty();
        assertThat(units.held().isLoose(probe)).isFalse();
        assertThat(folder.resolve("run/permits/web")).exists();
    }

    @Test
    void aUnitThatTheClusterHasStartedNeedsNoSecondReload() {
        run("systemd:web", START);

        assertThat(units.held().takeHold(call("systemd:web", MONITOR))).isEmpty();
        assertThat(systemd.reloads).hasValue(1);
    }

    @Test
    void theClustersDropInFollowsThoseOfOperators() {
        run("systemd:web", START);

        assertThat(folder.resolve("units/web.service.d").toFile().list())
                .allMatch(name -> name.compareTo("override.conf") > 0 && name.compareTo("zzz.conf") > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Restart", "EnvironmentFiles"})
    void aSettingThatDoesNotReadBackProvesNothing(String property) {
        run("systemd:web", START);
        systemd.properties.put("web.service " + property, "other");

        assertThat(units.held().takeHold(call("systemd:web", MONITOR)).map(Doubt::text))
                .hasValueSatisfying(text -> assertThat(text).contains("systemctl cat web.service"));
    }

    @Test
    void theUnitOfAnInitScriptIsHeldUntilItsStop() throws IOException {
        Files.createFile(Files.createDirectories(folder.resolve("units")).resolve("invocation:web.service"));
        systemd.states.put("web.service", "active");

        assertThat(units.held().takeHold(call("lsb:web", MONITOR))).isEmpty();
        assertThat(folder.resolve("units/web.service.d/~quorate.conf")).content().contains("Restart=no");

        units.watchScript(call("lsb:web", STOP), () -> false, () -> UnitSession.DONE);
        assertThat(folder.resolve("units/web.service.d")).isEmptyDirectory();
    }

    @Test
    void theGuardianCanEndTheJobOfATimer() {
        run("systemd:web.timer", START);

        assertThat(units.held().isLoose(call("systemd:web.timer", MONITOR))).isFalse();
        assertThat(folder.resolve("run/units/web")).content().contains("/system.slice/web.service");
        assertThat(folder.resolve("units/web.service.d/~quorate-web.conf")).content().contains("permits/web");
    }

    @Test
    void theStopOfAnyTimerEndsItsJob() {
        run("systemd:web.timer", START, "isolation", "fence");
        systemd.states.put("web.service", "activating");

        assertThat(run("systemd:web.timer", STOP, "isolation", "fence")).isEqualTo(ExitCode.OK);

        assertThat(systemd.states).containsEntry("web.service", "inactive");
        assertThat(folder.resolve("units/web.service.d")).isEmptyDirectory();
    }

    /** With the permit, the timer could run its job once more, beside the next owner's. */
    @Test
    void aKilledTimerGetsNoPermitAgain() throws IOException {
        run("systemd:web.timer", START);
        Files.delete(folder.resolve("run/permits/web"));

        assertThat(run("systemd:web.timer", MONITOR)).isEqualTo(ExitCode.NOT_RUNNING);

        assertThat(folder.resolve("run/permits/web")).doesNotExist();
    }

    @Test
    void theServicesThatArePartOfAUnitAreHeldAndStopped() {
        systemd.states.put("web@a.service", "active");
        systemd.properties.put("web.service ConsistsOf", new Variant<>(List.of("web@a.service"), "as"));

        run("systemd:web", START);
        assertThat(folder.resolve("run/units/web")).content().contains("web@a.service");

        run("systemd:web", STOP);
        assertThat(systemd.states).containsEntry("web@a.service", "inactive");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data.mount", "all.target"})
    void aKillEndsNoMountAndNoTarget(String unit) {
        systemd.states.put(unit, "active");

        assertThat(units.held().takeHold(call("systemd:" + unit, MONITOR))).isPresent();
    }

    @Test
    void aCrashIsAFailureAlthoughSystemdRestartsTheUnit() {
        systemd.states.put("web.service", "active");
        systemd.properties.put("web.service NRestarts", new UInt32(4));
        assertThat(run("systemd:web", MONITOR, "interval", "1000")).isEqualTo(ExitCode.OK);

        systemd.properties.put("web.service NRestarts", new UInt32(5));
        assertThat(run("systemd:web", MONITOR, "interval", "1000")).isEqualTo(ExitCode.ERROR);

        systemd.states.put("web.service", "activating");
        systemd.properties.put("web.service SubState", "auto-restart");
        assertThat(run("systemd:web", MONITOR, "interval", "1000")).isEqualTo(ExitCode.ERROR);
    }
}
