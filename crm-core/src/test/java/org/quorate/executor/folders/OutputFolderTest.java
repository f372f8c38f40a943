package org.quorate.executor.folders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.executor.linux.Posix;

class OutputFolderTest {

    @TempDir
    Path folder;

    @AutoClose("shutdownNow")
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);

    @Test
    void sweepsOnlyWhileAServiceHoldsAFile() throws IOException {
        var outputs = new OutputFolder(folder);
        outputs.sweepOn(timer);
        await().until(() -> timer.getCompletedTaskCount() == 1);
        assertThat(timer.getQueue()).isEmpty();

        var output = outputs.open("out", AgentOutput.KEPT);
        try (var _ = Files.newOutputStream(output.file())) {
            outputs.close(output);
            assertThat(output.file()).exists();
        }

        await().until(() -> !Files.exists(output.file()) && timer.getActiveCount() == 0);
        assertThat(timer.getQueue()).isEmpty();
    }

    @Test
    void aReaderDoesNotKeepAFile() throws IOException {
        var outputs = new OutputFolder(folder);
        var output = outputs.open("out", AgentOutput.KEPT);

        try (var _ = Files.newInputStream(Files.createFile(output.file()))) {
            outputs.close(output);
        }

        assertThat(output.file()).doesNotExist();
    }

    /** If the kernel sends SIGIO, it ends the JVM of this test with status 157. */
    @ParameterizedTest
    @ValueSource(strings = {"<", ">>"})
    void survivesAProgramThatOpensAFileAgainAndAgain(String mode) throws IOException, InterruptedException {
        var file = Files.createFile(folder.resolve("1.out"));
        var eager = new ProcessBuilder("perl", "-e", "open my $f, $ARGV[0], $ARGV[1] or die for 1 .. 10_000",
                mode, file.toString()).start();

        while (eager.isAlive()) {
            var _ = Posix.hasWriter(file);
        }

        assertThat(eager.waitFor()).isZero();
        assertThat(Posix.hasWriter(file)).isFalse();
    }
}
