package org.quorate.daemon.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.executor.isolation.WatchdogDevice;
import org.quorate.state.WatchdogKind;

class WatchdogSettingTest {

    @ParameterizedTest
    @CsvSource({"auto, false, 1, PLAIN", "auto, true, 5, VIRTUAL", "auto 2s, true, 2, VIRTUAL"})
    void aVirtualMachineMayStandStillForLonger(String text, boolean isVirtual, int seconds,
            WatchdogKind kind) {
        assertThat(WatchdogSetting.parse(text, isVirtual))
                .contains(
                        new WatchdogSetting(Optional.of(new WatchdogDevice(Path.of("auto"), seconds)), kind));
    }

    @Test
    void unaskedAVirtualMachineOnlyFeedsWhatSbdLeavesRunning() {
        var left = Path.of("/dev/watchdog0");

        assertThat(WatchdogSetting.unset(false, Optional.empty()))
                .isEqualTo(new WatchdogSetting(WatchdogDevice.parse("auto 5s", 1), WatchdogKind.SPARE));
        assertThat(WatchdogSetting.unset(true, Optional.empty()).device()).isEmpty();
        assertThat(WatchdogSetting.unset(true, Optional.of(left)).device()).map(WatchdogDevice::path)
                .contains(left);
    }
}
