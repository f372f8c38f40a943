package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A folder stands in for the machine's /dev, /proc and /sys. */
class WatchdogChoiceTest {

    private final List<String> commands = new ArrayList<>();
    private final Map<String, String> outputs = new HashMap<>();
    private Path root;
    private Path run;
    private WatchdogDrivers drivers;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        root = folder;
        run = Files.createDirectory(root.resolve("run"));
        drivers = new WatchdogDrivers(root, command -> {
            commands.add(command);
            return outputs.getOrDefault(command, "");
        });
    }

    private void write(String name, String text) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }

    private Path device(int number, String identity, String... facts) throws IOException {
        var folder = "sys/class/watchdog/watchdog" + number + "/";
        write(folder + "identity", identity);
        for (var fact : facts) {
            write(folder + fact.split("=", 2)[0], fact.split("=", 2)[1]);
        }
        write("dev/watchdog" + number, "");
        return root.resolve("dev/watchdog" + number);
    }

    private String chosen(String setting) throws IOException {
        var choice = new WatchdogChoice(run, WatchdogDevice.parse(setting, 1), drivers);
        choice.nameNext();
        return choice.named().map(path -> path.getFileName().toString()).orElse("none");
    }

    @Test
    void autoPrefersFreeHardwareThatCanBeTurnedOffAndLoadsSoftdogLast() throws IOException {
        device(0, "iTCO_wdt", "state=active");
        assertThat(chosen("auto")).isEqualTo("none");
        assertThat(commands).containsExactly("modprobe softdog nowayout=0 soft_noboot=0");

        device(1, "Software Watchdog");
        assertThat(chosen("auto")).isEqualTo("watchdog1");
        device(2, "SP5100 TCO timer", "nowayout=1");
        assertThat(chosen("auto")).isEqualTo("watchdog2");
        device(3, "i6300ESB timer", "nowayout=0");
        assertThat(chosen("auto")).isEqualTo("watchdog3");
    }

    @ParameterizedTest
    @CsvSource({"iamt_wdt, state=inactive", "unknown, options=0x8580", "unknown, options=0x8080"})
    void aDeviceThatWouldNotResetIsNotUsedUnderAnyName(String identity, String fact) throws IOException {
        var unfit = device(0, identity, fact);
        device(1, "iTCO_wdt", "options=0x8180");
        write("dev/watchdog", "");

        assertThat(chosen("auto")).isEqualTo("watchdog1");
        assertThat(chosen(unfit.toString())).isEqualTo("none");
        assertThat(chosen(root + "/dev/watchdog")).isEqualTo("none");
        assertThat(chosen(Files.createSymbolicLink(root.resolve("link"), unfit).toString()))
                .isEqualTo("none");
    }

    @Test
    void aDeviceThatCannotBeTurnedOffNeedsNoMagicClose() throws IOException {
        device(0, "unknown", "options=0x8080", "nowayout=1");

        assertThat(chosen("auto")).isEqualTo("watchdog0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Software Watchdog", ""})
    void softdogThatOnlyLogsIsNotUsedAndTheBestEvidenceCounts(String identity) throws IOException {
        device(0, identity);
        write("sys/module/softdog/refcnt", "0");

        outputs.put("modprobe --showconfig", "options softdog soft_margin=60 soft_noboot=1\n");
        assertThat(chosen("auto")).isEqualTo("none");
        outputs.put("dmesg", """
                [1.0] softdog: initialized. soft_noboot=1 soft_margin=60 sec
                [9.0] softdog: initialized. soft_noboot=0 soft_margin=60 sec
                """);
        assertThat(chosen("auto")).isEqualTo("watchdog0");
        write("sys/module/softdog/parameters/soft_noboot", "1");
        assertThat(chosen("auto")).isEqualTo("none");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "none", "ROOT/dev/watchdog1", "ROOT/dev/missing"})
    void theArmedDeviceIsKeptWhateverTheSettingSays(String setting) throws IOException {
        var armed = device(0, "iTCO_wdt", "state=active");
        device(1, "Software Watchdog");
        write("run/watchdog", "3 " + armed);
        write("run/watchdog-on", "");

        assertThat(chosen(setting.replace("ROOT", root.toString()))).isEqualTo("watchdog0");
    }

    @Test
    void anAlarmThatAnEarlierReleaseHasArmedIsReplaced() throws IOException {
        write("run/watchdog", "1 " + device(0, "iamt_wdt", "state=active"));
        write("run/watchdog-on", "");
        device(1, "iTCO_wdt");

        assertThat(chosen("auto")).isEqualTo("watchdog1");
    }

    @Test
    void theGuardianWaitsForADeviceThatSbdCannotTurnOff() throws IOException {
        var held = device(0, "iTCO_wdt", "state=active", "nowayout=1");
        device(1, "Software Watchdog");
        write("proc/7/comm", "systemd");
        Files.createSymbolicLink(Files.createDirectory(root.resolve("proc/7/fd")).resolve("4"), held);
        assertThat(chosen("auto")).isEqualTo("watchdog1");
        assertThat(drivers.finding(run)).isEmpty();

        write("proc/7/comm", "sbd");

        assertThat(drivers.finding(run)).get().asString().contains("is reset when sbd stops");
        assertThat(chosen("auto")).isEqualTo("watchdog0");
        assertThat(drivers.finding(run)).isEmpty();
    }
}
