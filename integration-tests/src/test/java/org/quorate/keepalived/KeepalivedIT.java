package org.quorate.keepalived;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Holds an imported configuration to keepalived's recorded holders and calls. It need not be installed. */
@Tag("release")
class KeepalivedIT {

    /** Only an event that goes wrong waits this long. */
    private static final Duration SILENCE = Duration.ofSeconds(60);

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void hasTheSameHoldersAndCallsAsKeepalived() throws IOException {
        var expected = RouterRun.recorded();

        try (var routers = Routers.ofQuorate("keepalived.conf")) {
            var outcomes = RouterRun.of(routers, expected, SILENCE);

            assertSoftly(each -> outcomes
                    .forEach((event, outcome) -> each.assertThat(outcome).as(event)
                            .isEqualTo(expected.get(event))));
        }
    }
}
