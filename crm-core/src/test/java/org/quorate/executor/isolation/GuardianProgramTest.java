package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardianProgramTest {

    @TempDir
    Path folder;

    /** On a busy machine, an ordinary process can take seconds until it asks for priority itself. */
    @Test
    @Tag("clusters")
    void aGuardianHasPriorityFromItsFirstInstruction() throws IOException, InterruptedException {
        assumeTrue(System.getProperty("user.name").equals("root"), "priority needs root");
        var program = new GuardianProgram(List.of("sh", "-c", "nice >&2"), folder.resolve("log"));

        program.runOnce().waitFor();
        program.watch(folder.resolve("ready")).waitFor();

        assertThat(Files.readAllLines(program.log())).containsExactly("-20", "-20");
    }
}
