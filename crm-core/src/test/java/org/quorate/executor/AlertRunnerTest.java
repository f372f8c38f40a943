package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.model.Alert;

class AlertRunnerTest {

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @Test
    void theEventsOfAnAlertThatHangsAreDroppedWithIt(@TempDir Path folder) throws IOException {
        var script = Files.writeString(folder.resolve("alert"), """
                #!/bin/sh
                echo "$CRM_alert_desc" >>"$CRM_alert_recipient"
                exec sleep 1000
                """);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        var told = folder.resolve("told");
        var alert = new Alert("hangs", script.toString(), told.toString(), Map.of(),
                Map.of("timeout", "1000s"), List.of());
        try (var shop = ExecutorFixture.in(folder)) {
            var alerts = shop.executor.alerts();
            List.of("first", "second", "third")
                    .forEach(event -> alerts.tell(alert, Map.of("desc", event), Instant.EPOCH));
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(told).hasContent("first"));

            alerts.keepOnly(List.of());
            alerts.tell(alert, Map.of("desc", "configured again"), Instant.EPOCH);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(told).hasContent("first\nconfigured again"));
        }
    }

    @Test
    void anAlertThatFailsIsShownUntilItIsEdited(@TempDir Path folder) throws IOException {
        var alert = new Alert("mail", "/bin/false", "ops", Map.of(), Map.of(), List.of());
        try (var shop = ExecutorFixture.in(folder)) {
            var alerts = shop.executor.alerts();
            alerts.tell(alert, Map.of(), Instant.EPOCH);
            await().atMost(PATIENCE).until(() -> !alerts.failing().isEmpty());

            alerts.keepOnly(List.of(alert));
            assertThat(alerts.failing()).containsExactly("mail");

            alerts.keepOnly(List.of(new Alert("mail", "/bin/true", "ops", Map.of(), Map.of(), List.of())));
            assertThat(alerts.failing()).isEmpty();
        }
    }
}
