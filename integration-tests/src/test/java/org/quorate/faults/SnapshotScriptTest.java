package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.crmsh.lab.BundledScript;

/** The storm copies a data folder while its daemon runs. */
class SnapshotScriptTest {

    @TempDir
    private Path folder;

    /** Returns the exit code. The commands run at the end of each copy, and say whether it has worked. */
    private int copyWhile(String commands) throws IOException, InterruptedException {
        Files.writeString(Files.createDirectory(folder.resolve("data")).resolve("meta.tmp"), "new");
        var script = "cp() { command cp \"$@\"; " + commands + "; }\n"
                + BundledScript.of(Striker.class, "snapshot.sh");
        var shell = new ProcessBuilder("sh", "-ec", script, "sh", "data", "copy").directory(folder.toFile())
                .redirectError(folder.resolve("said").toFile()).start();
        assertThat(shell.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return shell.exitValue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void aFileThatIsRenamedMeanwhileHasOnlyItsNewName(String worked)
            throws IOException, InterruptedException {
        assertThat(copyWhile("[ -e data/meta ] || { mv data/meta.tmp data/meta; " + worked + "; }")).isZero();

        assertThat(folder.resolve("copy/meta")).hasContent("new");
        assertThat(folder.resolve("copy/meta.tmp")).doesNotExist();
    }

    @Test
    void aFolderThatNeverRestsIsAnError() throws IOException, InterruptedException {
        assertThat(copyWhile("echo more >>data/log")).isOne();

        assertThat(folder.resolve("said")).content().contains("data has changed during each of 20 copies");
    }
}
