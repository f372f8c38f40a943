package org.quorate.keepalived;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.conversations.Sections;

/**
 * {@code ./verify --compare keepalived}: checks that the recording is what keepalived does. With
 * {@code -Dgolden.update} it records again.
 */
class KeepalivedTrial {

    /** Longer than three adverts and the short {@code preempt_delay}. */
    private static final Duration SILENCE = Duration.ofSeconds(8);

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void keepalivedDoesWhatWasRecorded() throws IOException {
        try (var routers = Routers.ofKeepalived("keepalived.conf")) {
            var outcomes = RouterRun.of(routers, Map.of(), SILENCE);

            if (System.getProperty("golden.update") != null) {
                Sections.write(RouterRun.RECORDED, "keepalived", outcomes);
            }
            assertThat(outcomes).containsExactlyEntriesOf(RouterRun.recorded());
        }
    }
}
