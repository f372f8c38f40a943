package org.quorate.tidy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code bin/test-all} with stand-ins for Maven and the other builds. */
class TestAllScriptTest {

    private static final Duration LIMIT = Duration.ofSeconds(50);

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "true | true | 0 | all passed",
            "false | true | 1 | FAILED: the tests",
            "true | echo a finding; false | 1 | a finding",
            "true | kill -9 $$ | 1 | FAILED: the compiler",
            "false | false | 1 | FAILED: the tests, and the compiler"})
    void itPassesOnlyIfBothBuildsDo(String foreground, String background, int exit, String says)
            throws IOException, InterruptedException {
        install(foreground, background);

        assertThat(start("said").waitFor()).isEqualTo(exit);
        assertThat(root.resolve("said")).content().contains(says);
    }

    @ParameterizedTest
    @CsvSource({"bin/package, the packages", "bin/build-earlier, the last release"})
    void itFailsIfWhatTheTestsInstallCannotBeBuilt(String file, String says)
            throws IOException, InterruptedException {
        install("true", "true");
        script(file, "false");

        assertThat(start("said").waitFor()).isOne();
        assertThat(root.resolve("said")).content().contains("FAILED: " + says);
    }

    @Test
    void aSecondRunIsRefusedAndASignalEndsTheBackgroundBuild() throws IOException, InterruptedException {
        install("true", ": >begun; sleep 110; true");
        var first = start("first");
        await().atMost(LIMIT).until(() -> Files.exists(root.resolve("begun")));

        assertThat(start("second").waitFor()).isOne();
        assertThat(root.resolve("second")).content().contains("an earlier run");

        first.destroy();
        assertThat(first.waitFor()).isNotZero();
        await().atMost(LIMIT).until(() -> new ProcessBuilder("flock", "-n", "target/.verify-lock", "true")
                .directory(root.toFile()).start().waitFor() == 0);
    }

    private void install(String foreground, String background) throws IOException {
        for (var file : List.of("bin/test-all", "config/slowest.awk")) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.copy(Path.of("..", file), root.resolve(file));
        }
        script("bin/package", "true");
        script("bin/build-earlier", "true");
        script("bin/mvnw", """
                case $* in
                *' verify '*) %s ;;
                *-Dtest=*) %s ;;
                esac
                """.formatted(foreground, background));
    }

    private void script(String file, String text) throws IOException {
        Files.writeString(root.resolve(file), "#!/bin/sh\n" + text).toFile().setExecutable(true);
    }

    private Process start(String output) throws IOException {
        return new ProcessBuilder("sh", root.resolve("bin/test-all").toString()).redirectErrorStream(true)
                .redirectOutput(root.resolve(output).toFile()).start();
    }
}
