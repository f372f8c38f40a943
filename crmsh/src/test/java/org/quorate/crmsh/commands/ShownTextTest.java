package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.model.text.Printable;

/** Text from agents and other nodes must not control the terminal, and must reach programs unchanged. */
class ShownTextTest {

    private static final String SAID = "a\\u001b[2Jb\\u009bc\\nd";
    private static final String STATUS = """
            {"v":1,"at":"2026-01-01T00:10:00Z","cluster":"demo%1$s","node":"n1","quorum":{"quorate":true},
             "notes":["%1$s"],"nodes":[{"node":"n1","presence":"member","since":"2026-01-01T00:00:00Z",
              "attributes":{"x%1$s":"%1$s"},"transient":{"x":"%1$s"}}],
             "resources":[{"primitive":"db","agent":"%1$s","pending":"%1$s","blocked":["%1$s"],
              "failed":[{"node":"n1","operation":"start_0","why":"%1$s"}]}]}""".formatted(SAID);

    private final Transcript screen = new Transcript();
    private FakeDaemon daemon;

    @BeforeEach
    void start() throws IOException {
        daemon = FakeDaemon.start(request -> FakeDaemon.Answer
                .ok(request.line().contains("/v1/why") ? "{\"v\":1,\"says\":[\"" + SAID + "\"]}" : STATUS));
    }

    @AfterEach
    void stop() throws IOException {
        daemon.close();
    }

    private String shown(String line) {
        new Shell(new Session(screen, ShellOptions.NONE,
                new DaemonPlace(Path.of("/none"), daemon.socket(), Path.of("/var/log/q.log")))).runAll(line);
        return String.join("\n", screen.out);
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "status --json", "node show", "node status-attr n1 show",
            "node status-attr n1 show x", "node attribute n1 show", "resource status", "resource why db"})
    void controlCodesDoNotReachATerminal(String line) {
        screen.answering();

        assertThat(shown(line)).contains("[2Jb").matches(Printable::isText);
    }

    @Test
    void aProgramGetsTheTextUnchanged() {
        assertThat(shown("node status-attr n1 show x")).isEqualTo("a\u001b[2Jb\u009bc\nd");
    }

    /** These pages are meant for people, so control codes are neutralised even in a pipe. */
    @ParameterizedTest
    @ValueSource(strings = {"status", "node show"})
    void humanReadablePagesHaveNoControlCodesInAPipe(String line) {
        assertThat(shown(line)).contains("[2Jb").matches(Printable::isText);
    }
}
