package org.quorate.membership.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.Submission;

@Tag("clusters")
class RestingLogTest {

    @TempDir
    Path folder;

    @Test
    void everyVoterTakesASnapshotAndKeepsItsEntries() throws IOException, LogStartFailed {
        try (var cluster = new TestCluster(folder, "n1", "n2", "n3").insecure().startAll()) {
            // These fill more than a segment, which a purge would delete.
            for (int line = 0; line < 40; line++) {
                assertThat(cluster.leader().submit("line " + line + " ".repeat(30_000)))
                        .isInstanceOf(Submission.Agreed.class);
            }

            await().atMost(Duration.ofSeconds(60)).ignoreException(UncheckedIOException.class)
                    .until(() -> foldersWith("snapshot\\.\\d+_\\d+") == 3);

            await().ignoreException(UncheckedIOException.class).until(() -> foldersWith("log_0-\\d+") == 3);
        }
    }

    private long foldersWith(String name) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches(name)).map(Path::getParent)
                    .distinct().count();
        }
    }
}
