package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With input the JVM starts the process, and without it glibc. The two must not differ. */
class SessionLeaderTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "input"})
    void itLeadsASessionAndInheritsNothing(String input) throws IOException, InterruptedException {
        try (var _ = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var child = start(
                    "cut -d' ' -f5,6 /proc/$$/stat; ls /proc/$$/fd; pwd -P; "
                            + "echo \"$WORD$HOME\"; cat >&2; exit 7",
                    "a b=$c", input);
            assertThat(child.await(LIMIT)).hasValue(7);
            assertThat(Files.readAllLines(folder.resolve("out"))).containsExactly("before",
                    child.pid() + " " + child.pid(), "0", "1", "2", folder.toRealPath().toString(), "a b=$c");
            assertThat(folder.resolve("error")).hasContent(input);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "input"})
    void aSignalIsToldAsAShellTellsIt(String input) throws IOException, InterruptedException {
        assertThat(start("kill -PIPE $$", "", input).await(LIMIT)).hasValue(128 + 13);
        var child = start("sleep 60", "", input);
        assertThat(child.await(Duration.ZERO)).isEmpty();
        child.kill();
        assertThat(child.await(LIMIT)).hasValue(128 + 9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "input"})
    void whatCannotBePassedWholeStartsNothing(String input) {
        assertThatThrownBy(() -> start("true", "x".repeat(1 << 22), input)).hasMessageContaining("too long");
        assertThatThrownBy(() -> start("true\0; false", "", input)).isInstanceOf(IOException.class);
    }

    private SessionLeader start(String script, String word, String input) throws IOException {
        return SessionLeader.start(
                new SessionLeader.Launch(List.of("/bin/sh", "-c", script), Map.of("WORD", word), folder,
                        Files.writeString(folder.resolve("out"), "before\n"),
                        Files.writeString(folder.resolve("error"), "")),
                input);
    }
}
