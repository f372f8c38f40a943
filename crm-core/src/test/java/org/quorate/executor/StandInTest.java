package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.executor.linux.Posix;

/** The guardian stands still, and the daemon finds that out shortly before a deadline. */
class StandInTest {

    @Test
    void theStandInStaysUntilItHasMetTheDeadline(@TempDir Path folder)
            throws IOException, InterruptedException {
        try (var shop = ExecutorFixture.in(folder); var guardian = shop.startGuardian()) {
            try {
                long web = shop.service("web");
                assertThat(new ProcessBuilder("kill", "-STOP", "" + guardian.pid()).start().waitFor())
                        .isZero();
                guardian.instruct(SampleHolds.orders(Duration.ofMillis(500),
                        Map.of("web", SampleHolds.due(Duration.ZERO, Duration.ofSeconds(1)))));

                shop.executor.pauses().wakeGuardian();

                ExecutorFixture.awaitDeath(web);
                await().until(() -> ProcessHandle.current().children()
                        .map(child -> child.info().commandLine().orElse(""))
                        .noneMatch(line -> line.contains(folder.toString()) && line.endsWith(" now")));
            } finally {
                Posix.kill(guardian.pid());
            }
        }
    }
}
