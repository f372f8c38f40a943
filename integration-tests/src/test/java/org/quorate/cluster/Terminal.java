package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs a program in a real terminal of 30 rows, provided by a private tmux server. */
final class Terminal implements AutoCloseable {

    private final Path socket;
    private final Map<String, String> environment;

    /** @param command a shell command; it starts with this environment and no other */
    Terminal(Path folder, Map<String, String> environment, String command) throws IOException {
        socket = Files.createTempDirectory(folder, "t").resolve("s");
        this.environment = environment;
        tmux("-f", "/dev/null", "new-session", "-d", "-x", "160", "-y", "30",
                "exec env --default-signal=INT " + command);
    }

    /** Clears the screen, types a line, and waits for all these texts. */
    void enter(String line, String... expected) throws IOException {
        press("C-l");
        type(line);
        await().atMost(ClusterUnderTest.RECOVERY).untilAsserted(
                () -> assertThat(screen().strip()).hasLineCount(1).endsWith(line));
        press("Enter");
        awaitText(expected);
    }

    /** Like {@link #enter}, but also waits for the next prompt. */
    void run(String line, String... expected) throws IOException {
        enter(line, expected);
        awaitPrompt();
    }

    void awaitPrompt() {
        await().atMost(ClusterUnderTest.RECOVERY).pollInterval(Duration.ofMillis(30))
                .untilAsserted(() -> assertThat(screen().strip()).endsWith("#"));
    }

    void awaitText(String... expected) {
        for (var text : expected) {
            await().atMost(ClusterUnderTest.RECOVERY).pollInterval(Duration.ofMillis(30))
                    .untilAsserted(() -> assertThat(screen()).contains(text));
        }
    }

    void type(String text) throws IOException {
        tmux("send-keys", "-l", "--", text);
    }

    /** Presses a key, given by its tmux name such as {@code C-c}. */
    void press(String key) throws IOException {
        tmux("send-keys", key);
    }

    String screen() throws IOException {
        return tmux("capture-pane", "-pJ");
    }

    String screenWithColours() throws IOException {
        return tmux("capture-pane", "-pJe");
    }

    private String tmux(String... words) throws IOException {
        var command = new ArrayList<>(List.of("timeout", "30", "tmux", "-S", socket.toString()));
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as("%s: %s", command, output).isZero();
        return output;
    }

    @Override
    public void close() throws IOException {
        tmux("kill-server");
    }
}
