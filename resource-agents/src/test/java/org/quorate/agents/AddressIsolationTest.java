package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Isolation removes what resources have set up, whichever provider's agent did it. */
@Tag("clusters")
class AddressIsolationTest {

    private static final Pattern ADDRESS = Pattern.compile("inet6? (?!fe80)(\\S+)");

    @ParameterizedTest
    @ValueSource(strings = {"guardian", "daemon"})
    void removesOnlyTheAddressesThatResourcesAdded(String who, @TempDir Path folder) throws Exception {
        Namespace.runProgram(folder, IsolationProgram.class, folder.toString(), who);

        assertThat(addresses(folder.resolve("before"))).contains("10.9.0.19/24", "10.9.0.20/24",
                "10.9.0.21/24", "10.9.0.22/24", "fd00:9::22/64", "10.9.0.25/24");
        assertThat(addresses(folder.resolve("left"))).containsExactly("10.9.0.1/24", "10.9.0.23/24",
                "10.9.0.24/24", "10.9.0.27/24", "10.9.0.29/24");
        assertThat(folder.resolve("routes")).content().contains("10.97.0.1").doesNotContain("10.98.0.1",
                "10.99.0.0");
    }

    @Test
    void aPauseRemovesTheAddressAndTheResumeRestoresIt(@TempDir Path folder) throws Exception {
        Namespace.runProgram(folder, PauseProgram.class, folder.toString());

        var seen = Files.readAllLines(folder.resolve("seen"));
        assumeFalse(seen.isEmpty(), "needs a writable cgroup v2");
        assertThat(seen).containsExactly("start: there", "pause: gone", "resume: there", "guardian: gone",
                "resume: there");
    }

    private static List<String> addresses(Path file) throws IOException {
        return ADDRESS.matcher(Files.readString(file)).results().map(found -> found.group(1)).sorted()
                .toList();
    }
}
