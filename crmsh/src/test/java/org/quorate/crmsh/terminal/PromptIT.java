package org.quorate.crmsh.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.crmsh.client.FakeDaemon;

/** The prompt on a real terminal: a pty made by script(1) of util-linux. */
class PromptIT {

    private static final Path SCRIPT = Path.of("/usr/bin/script");
    private static final String LINE_BEGINS = "\u001b[?2004h";
    private static final String PREVIOUS_LINE = "\u0010";
    private static final String STATUS = """
            {"v":1,"revision":1,"at":"2026-01-01T00:10:00Z","cluster":"demo","node":"n1",\
            "dc":"n1","settled":true,
             "quorum":{"quorate":true},"nodes":[{"node":"n1","presence":"member"}],"resources":[]}""";

    @TempDir
    private Path home;
    /** All terminal output so far. Synchronize on this object to access it. */
    private final StringBuilder shown = new StringBuilder();
    /** The offset in {@link #shown} up to which the test has consumed the output. */
    private int seen;

    private static FakeDaemon.Answer answer(FakeDaemon.Request request) {
        if (request.line().startsWith("GET /v1/status")) {
            return FakeDaemon.Answer.ok(STATUS);
        }
        return FakeDaemon.Answer.ok(request.line().equals("GET /v1/cib")
                ? "{\"v\":1,\"version\":1,\"configuration\":{}}"
                : "{\"v\":1,\"agents\":[],\"version\":2}");
    }

    /** A background process inherits an ignored Ctrl-C (SIGINT), and this test may run in the background. */
    private Process start(FakeDaemon daemon) throws IOException {
        Assumptions.assumeTrue(Files.isExecutable(SCRIPT), "no script(1) here (Debian: bsdutils)");
        var java = Path.of(System.getProperty("java.home"), "bin", "java");
        var builder = new ProcessBuilder(SCRIPT.toString(), "-qec",
                "stty cols 100 rows 40; exec env --default-signal=INT " + java + " -Djava.io.tmpdir=" + home
                        + " -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -cp '"
                        + System.getProperty("java.class.path") + "' " + Crm.class.getName(),
                "/dev/null")
                .redirectErrorStream(true);
        var environment = builder.environment();
        environment.put("QUORATE_SOCKET", daemon.socket().toString());
        environment.put("XDG_STATE_HOME", home.toString());
        environment.put("TERM", "xterm");
        environment.put("NO_COLOR", "1");
        var process = builder.start();
        Thread.ofVirtual().start(() -> collect(process.getInputStream()));
        return process;
    }

    private void collect(InputStream in) {
        try (var reader = new InputStreamReader(in, StandardCharsets.UTF_8)) {
            var buffer = new char[4096];
            for (int read = reader.read(buffer); read > 0; read = reader.read(buffer)) {
                synchronized (shown) {
                    shown.append(buffer, 0, read);
                }
            }
        } catch (IOException e) {
            // The terminal is gone.
        }
    }

    /** Waits until the text appears after the previous match. */
    private void waitFor(String text) {
        await().alias(text).atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(20))
                .until(this::unseen, screen -> screen.contains(text));
        seen += unseen().indexOf(text) + text.length();
    }

    /** Retypes the keys until the answer appears, because Ctrl-C makes a terminal discard pending input. */
    private void typeUntil(OutputStream keyboard, String keys, String answer) {
        var last = new AtomicReference<>(Instant.EPOCH);
        await().atMost(Duration.ofSeconds(60)).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2))
                .until(() -> {
                    if (last.get().plusSeconds(2).isBefore(Instant.now())) {
                        type(keyboard, keys);
                        last.set(Instant.now());
                    }
                    return unseen().contains(answer);
                });
        seen += unseen().length();
    }

    private static void pause(Duration length) {
        await().pollDelay(length).atMost(length.plusSeconds(5)).until(() -> true);
    }

    private String unseen() {
        synchronized (shown) {
            return shown.substring(seen);
        }
    }

    /**
     * Waits for a new prompt. jline redraws the prompt on every key, but sends its bracketed-paste code only
     * once per line.
     */
    private void waitForPrompt(String prompt) {
        waitFor(LINE_BEGINS);
        waitFor(prompt);
    }

    private static void type(OutputStream keyboard, String keys) throws IOException {
        keyboard.write(keys.getBytes(StandardCharsets.UTF_8));
        keyboard.flush();
    }

    @Test
    void completesStagesConfirmsAndKeepsHistory() throws Exception {
        try (var daemon = FakeDaemon.start(PromptIT::answer)) {
            var process = start(daemon);
            try (var keyboard = process.getOutputStream()) {
                waitForPrompt("crm(live/n1)# ");
                type(keyboard, "confi\t\r");
                waitForPrompt("crm(live/n1)configure# ");
                type(keyboard, "prop\ta=b\r");
                waitForPrompt("crm(live/n1)configure# ");
                type(keyboard, "half a line\u0003");
                waitForPrompt("crm(live/n1)configure# ");
                assertThat(daemon.posted("/v1/edit")).isEmpty();
                type(keyboard, "quit\r");
                waitFor("Commit them? (yes/no/cancel) ");
                type(keyboard, "jes\r");
                waitFor("'jes' is not a valid answer; yes commits");
                waitFor("Commit them? (yes/no/cancel) ");
                type(keyboard, "yes\r");

                assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
                assertThat(process.exitValue()).isZero();
                assertThat(daemon.posted("/v1/edit")).singleElement().asString()
                        .contains("\"values\":{\"a\":\"b\"}");
            } finally {
                process.destroyForcibly();
            }
            assertThatTheNextShellRemembers(daemon);
        }
    }

    private void assertThatTheNextShellRemembers(FakeDaemon daemon) throws Exception {
        var process = start(daemon);
        try (var keyboard = process.getOutputStream()) {
            waitForPrompt("crm(live/n1)# ");
            type(keyboard, PREVIOUS_LINE);
            waitFor("quit");
            type(keyboard, PREVIOUS_LINE);
            waitFor("property a=b");
            type(keyboard, "\u0003");
            waitForPrompt("crm(live/n1)# ");
            type(keyboard, "\u0004");

            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void secretsAreNeitherShownNorRemembered() throws Exception {
        try (var daemon = FakeDaemon.start(PromptIT::answer)) {
            var process = start(daemon);
            try (var keyboard = process.getOutputStream()) {
                waitForPrompt("crm(live/n1)# ");
                type(keyboard, "resource secret f1 set password\r");
                waitFor("value of password: ");
                type(keyboard, "unseen\r");
                waitFor("password of f1 is sealed");
                waitForPrompt("crm(live/n1)# ");
                type(keyboard, "resource secret f1 set password typed\r");
                waitFor("password of f1 is sealed");
                waitForPrompt("crm(live/n1)# ");
                type(keyboard, "quit\r");

                assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            } finally {
                process.destroyForcibly();
            }
            assertThat(daemon.posted("/v1/resource/secret")).hasSize(2).first().asString().contains("unseen");
            assertThat(shown.toString()).doesNotContain("unseen");
            assertThat(home.resolve("quorate/crm-history")).content().contains("quit").doesNotContain(
                    "unseen",
                    "typed");
            assertThat(Files.getPosixFilePermissions(home.resolve("quorate/crm-history")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void leavesAtEndOfInput() throws Exception {
        try (var daemon = FakeDaemon.start(PromptIT::answer)) {
            var process = start(daemon);
            try (var keyboard = process.getOutputStream()) {
                waitForPrompt("crm(live/n1)# ");
                type(keyboard, "\u0004");

                assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
                assertThat(process.exitValue()).isZero();
                assertThat(home).isDirectoryNotContaining("glob:**/jline*");
            } finally {
                process.destroyForcibly();
            }
        }
    }

    @Test
    void repeatedTabListsCandidatesAndInsertsNothing() throws Exception {
        try (var daemon = FakeDaemon.start(PromptIT::answer)) {
            var process = start(daemon);
            try (var keyboard = process.getOutputStream()) {
                waitForPrompt("crm(live/n1)# ");
                type(keyboard, "resource st\t");
                waitFor("atus");
                type(keyboard, "\t\t");
                pause(Duration.ofMillis(300));
                type(keyboard, "art nothing\r");

                waitForPrompt("crm(live/n1)# ");
                assertThat(home.resolve("quorate/crm-history")).content()
                        .endsWith(":resource start nothing\n");
            } finally {
                process.destroyForcibly();
            }
        }
    }

    /** Ctrl-C may arrive just after a command has ended, and must not end the shell then either. */
    @Test
    void outlivesCtrlCAtAnyMoment() throws Exception {
        try (var daemon = FakeDaemon.start(PromptIT::answer)) {
            var process = start(daemon);
            try (var keyboard = process.getOutputStream()) {
                waitForPrompt("crm(live/n1)# ");
                for (int i = 0; i < 40; i++) {
                    typeUntil(keyboard, "status\r", "settled");
                    pause(Duration.ofMillis(i % 10));
                    type(keyboard, "\u0003");
                    // Depending on timing there may be no new prompt to wait for, and the terminal discards
                    // pending input.
                    pause(Duration.ofMillis(100));
                }

                assertThat(process.isAlive()).isTrue();
            } finally {
                process.destroyForcibly();
            }
        }
    }
}
