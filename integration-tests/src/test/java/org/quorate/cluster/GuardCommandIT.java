package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.codec.SettingValue;

/** {@code quorated guard} reads the settings without a JVM, and must find the daemon's run folder. */
class GuardCommandIT {

    @ParameterizedTest
    @ValueSource(strings = {"/run/q", "/run/q # ours", "\"/run/a #b\"", "'/run/a b' # ours",
            "\u201c/run/q\u201d # ours", "/run/a\\tb"})
    void findsTheSameRunFolderAsTheDaemon(String written, @TempDir Path folder) throws IOException {
        var settings = Files.writeString(folder.resolve("quorated.conf"), "node = n1\r\nrun "
                + "= " + written + "\r\n");
        var perl = Files.writeString(folder.resolve("perl"), "#!/bin/sh\nprintf '%s\\n' \"$2\"\n");
        Files.setPosixFilePermissions(perl, PosixFilePermissions.fromString("rwx------"));
        var guard = new ProcessBuilder(ClusterUnderTest.HOME.resolve("bin/quorated").toString(), "guard",
                "--settings", settings.toString()).redirectErrorStream(true);
        guard.environment().put("PATH", folder + ":/usr/bin:/bin");

        assertThat(guard.start().inputReader().lines())
                .containsExactly(SettingValue.of("run", written, folder));
    }
}
