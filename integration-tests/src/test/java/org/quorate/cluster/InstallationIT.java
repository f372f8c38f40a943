package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs and upgrades the distribution as quorated(8) describes. */
class InstallationIT {

    @TempDir
    Path folder;

    private void copy() throws IOException, InterruptedException {
        var copying = new ProcessBuilder("cp", "-a", ClusterUnderTest.HOME + "/.", folder + "/").inheritIO()
                .start();
        assertThat(copying.waitFor()).isZero();
    }

    private List<Path> files() throws IOException {
        var build = folder.resolve("lib").resolve(Files.readString(folder.resolve("lib/build")).strip());
        try (var found = Files.walk(build)) {
            return found.filter(Files::isRegularFile).toList();
        }
    }

    /** The file's identity, which is unique as long as the file is open. */
    private static Object key(Path file) throws IOException {
        return Objects.requireNonNull(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    }

    @Test
    void reinstallingDoesNotWriteIntoOpenFiles()
            throws IOException, InterruptedException {
        copy();
        var open = new ArrayList<InputStream>();
        try {
            var before = new HashSet<Object>();
            for (var file : files()) {
                open.add(Files.newInputStream(file));
                before.add(key(file));
            }

            copy();

            assertThat(files()).hasSameSizeAs(open).hasSizeGreaterThan(20);
            for (var file : files()) {
                assertThat(before).as(file.toString()).doesNotContain(key(file));
            }
        } finally {
            for (var stream : open) {
                stream.close();
            }
        }
    }
}
