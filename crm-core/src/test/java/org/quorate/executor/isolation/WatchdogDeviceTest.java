package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchdogDeviceTest {

    @Test
    void parsesADeviceWithAnOptionalTimeout() {
        assertThat(WatchdogDevice.parse("/dev/watchdog1"))
                .contains(new WatchdogDevice(Path.of("/dev/watchdog1"), 1));
        assertThat(WatchdogDevice.parse("auto 20s")).contains(new WatchdogDevice(Path.of("auto"), 20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "none", "softdog", "/dev/watchdog 0s", "/dev/watchdog 500ms", "auto 1s 2s"})
    void rejectsMalformedSettings(String text) {
        assertThat(WatchdogDevice.parse(text)).isEmpty();
    }

    @Test
    void autoPicksTheFirstUnusedDeviceAndPrefersHardware(@TempDir Path kinds) throws IOException {
        assertThat(WatchdogDevice.free(kinds)).isEmpty();

        device(kinds, "watchdog0", "iTCO_wdt", "active");
        device(kinds, "watchdog1", "Software Watchdog", "inactive");
        assertThat(WatchdogDevice.free(kinds)).contains(Path.of("/dev/watchdog1"));

        device(kinds, "watchdog2", "IPMI", "inactive");
        assertThat(WatchdogDevice.free(kinds)).contains(Path.of("/dev/watchdog2"));
    }

    private static void device(Path kinds, String name, String identity, String state) throws IOException {
        var folder = Files.createDirectory(kinds.resolve(name));
        Files.writeString(folder.resolve("identity"), identity + "\n");
        Files.writeString(folder.resolve("state"), state + "\n");
    }
}
