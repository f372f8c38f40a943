package org.quorate.executor.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrbdEventsTest {

    @Test
    void reportsOnlyLostDisksAndResources() {
        var lost = new CopyOnWriteArrayList<String>();

        try (var _ = new DrbdEvents(List.of("echo", """
                exists device name:a volume:0 minor:0 disk:Diskless
                change device name:b volume:0 minor:1 disk:UpToDate
                change peer-device name:c conn-name:peer volume:0 peer-disk:Diskless
                change device name:d volume:0 minor:3 disk:Failed
                destroy resource name:e"""), lost::add)) {
            await().untilAsserted(() -> assertThat(lost).containsExactly("d", "e"));
        }
    }

    @Test
    void theListenerEndsWithItsInputAndNeedsNoSetpriv(@TempDir Path folder) throws IOException {
        for (var program : Map.of("drbdsetup", "echo \"$*\"; exec sleep 600", "setpriv", "exit 1")
                .entrySet()) {
            Files.setPosixFilePermissions(
                    Files.writeString(folder.resolve(program.getKey()), "#!/bin/sh\n" + program.getValue()),
                    PosixFilePermissions.fromString("rwx------"));
        }
        var builder = new ProcessBuilder(DrbdEvents.COMMAND);
        builder.environment().put("PATH", folder + ":/usr/bin:/bin");
        var process = builder.start();
        try {
            assertThat(process.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("events2 all");

            process.getOutputStream().close();

            await().until(() -> !process.isAlive());
        } finally {
            process.destroyForcibly();
        }
    }
}
