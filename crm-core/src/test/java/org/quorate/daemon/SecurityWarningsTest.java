package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.daemon.settings.SettingsFile;

class SecurityWarningsTest {

    @TempDir
    Path folder;

    private DaemonSettings settings(String address, String... options) {
        var out = new java.io.PrintStream(java.io.OutputStream.nullOutputStream());
        var words = new java.util.ArrayList<>(List.of("--cluster", "web", "--out", folder.toString()));
        words.addAll(List.of(options));
        words.add("n1=" + address);
        assertThat(new SetUp(out, out).run(words)).isZero();
        return ((SettingsFile.Result.Read) SettingsFile.read(folder.resolve("n1/quorated.conf"), folder))
                .settings();
    }

    private static void open(Path file, String rights) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(rights));
    }

    @Test
    void reportsReadableKeysAndSetUpCreatesPrivateOnes() throws IOException {
        var settings = settings("10.0.0.1");
        assertThat(SecurityWarnings.of(settings)).isEmpty();

        open(folder.resolve("n1/cluster.key"), "rw-r-----");
        open(folder.resolve("n1/node-key.pem"), "rw----r--");

        assertThat(SecurityWarnings.of(settings)).hasSize(2).first().asString().endsWith("chmod 600 " + folder
                .resolve("n1/cluster.key"));
    }

    @Test
    void aClusterWithoutKeysIsUnsafeUnlessItIsOnOneMachine() throws IOException {
        assertThat(SecurityWarnings.of(settings("10.0.0.1", "--insecure"))).singleElement().asString()
                .startsWith("security=insecure");
    }

    @Test
    void aClusterOnLoopbackIsNotExposed() {
        assertThat(SecurityWarnings.of(settings("127.0.0.1", "--insecure"))).isEmpty();
    }

    @Test
    void theDataFolderIsMadePrivate() throws IOException {
        open(folder, "rwxr-xr-x");

        SecurityWarnings.close(folder);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                .isEqualTo("rwx------");
    }
}
