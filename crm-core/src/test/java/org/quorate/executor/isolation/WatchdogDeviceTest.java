package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchdogDeviceTest {

    @Test
    void parsesADeviceWithAnOptionalTimeout() {
        assertThat(WatchdogDevice.parse("/dev/watchdog1", 1))
                .contains(new WatchdogDevice(Path.of("/dev/watchdog1"), 1));
        assertThat(WatchdogDevice.parse("auto 20s", 1)).contains(new WatchdogDevice(Path.of("auto"), 20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "none", "softdog", "/dev/watchdog 0s", "/dev/watchdog 500ms", "auto 1s 2s"})
    void rejectsMalformedSettings(String text) {
        assertThat(WatchdogDevice.parse(text, 1)).isEmpty();
    }
}
