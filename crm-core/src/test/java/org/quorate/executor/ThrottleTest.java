package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;

class ThrottleTest {

    private double load = 0.9;
    private int allowed;
    private final Throttle throttle = new Throttle(8, () -> load, atOnce -> allowed = atOnce);

    @Test
    void halfAsManyRunWhileTheLoadIsAboveTheThreshold() {
        throttle.update();
        assertThat(allowed).isEqualTo(8);

        throttle.follow(Configuration.EMPTY.withProperties(
                List.of(NvSet.of(Map.of("load-threshold", "80%", "node-action-limit", "6")))));
        assertThat(allowed).isEqualTo(3);

        load = 0.7;
        throttle.update();
        assertThat(allowed).isEqualTo(6);
    }
}
