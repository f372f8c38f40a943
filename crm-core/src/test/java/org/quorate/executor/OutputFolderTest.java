package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
