package org.quorate.executor.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceCall;
import org.quorate.agent.FenceDevice;

class FenceTimesTest {

    private static FenceCall call(Map<String, String> parameters) {
        return new FenceCall(new FenceDevice("f", "fence_x", new TreeMap<>(parameters)), FenceAction.OFF,
                "n2",
                Duration.ofSeconds(60));
    }

    private static Duration delay(Map<String, String> parameters) {
        return FenceTimes.delay(call(parameters), new Random(1));
    }

    @Test
    void aPerActionTimeoutOverridesTheGeneralOne() {
        assertThat(FenceTimes.timeout(call(Map.of("pcmk_off_timeout", "5min", "pcmk_on_timeout", "1s"))))
                .isEqualTo(Duration.ofMinutes(5));
        assertThat(FenceTimes.timeout(call(Map.of("stonith-timeout", "90s"))))
                .isEqualTo(Duration.ofSeconds(90));
        assertThat(FenceTimes.timeout(call(Map.of("pcmk_off_timeout", "soon"))))
                .isEqualTo(Duration.ofSeconds(60));
    }

    @Test
    void delaysRandomlyBetweenBaseAndMaximum() {
        assertThat(delay(Map.of())).isZero();
        assertThat(delay(Map.of("pcmk_delay_base", "5s"))).isEqualTo(Duration.ofSeconds(5));
        assertThat(delay(Map.of("pcmk_delay_base", "n1:1s;N2:7"))).isEqualTo(Duration.ofSeconds(7));
        assertThat(delay(Map.of("pcmk_delay_base", "n1:1s"))).isZero();
        assertThat(delay(Map.of("pcmk_delay_max", "10s"))).isBetween(Duration.ofMillis(1),
                Duration.ofSeconds(10));
        assertThat(delay(Map.of("pcmk_delay_base", "9s", "pcmk_delay_max", "10s")))
                .isBetween(Duration.ofSeconds(9), Duration.ofSeconds(10));
        assertThat(delay(Map.of("pcmk_delay_base", "30s", "pcmk_delay_max", "10s")))
                .isEqualTo(Duration.ofSeconds(10));
    }
}
