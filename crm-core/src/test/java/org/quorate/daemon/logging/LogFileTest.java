package org.quorate.daemon.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogFileTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final RotatingFile.Limits SMALL = new RotatingFile.Limits(20, 2);

    @TempDir
    Path folder;

    private Path file;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    @BeforeEach
    void name() {
        file = folder.resolve("log/quorated.log");
    }

    private LogFile open(RotatingFile.Limits limits) {
        return LogFile.open(file, limits, console, folder.resolve("terminal"));
    }

    private static void say(LogFile log, String... lines) {
        for (var line : lines) {
            var bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
            log.write(bytes, 0, bytes.length);
        }
        assertThat(log.await(LIMIT)).isTrue();
    }

    @Test
    void linesGoToTheFileThatOnlyItsOwnerReadsAndToStandardOutput() throws IOException {
        say(open(RotatingFile.Limits.USUAL), "first", "second");

        assertThat(file).hasContent("first\nsecond\n");
        assertThat(console.toString(StandardCharsets.UTF_8)).isEqualTo("first\nsecond\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.getParent())))
                .isEqualTo("rwx------");
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorated.log", "quorated.out"})
    void linesAreNotDuplicatedInTheOutputFile(String output) throws IOException {
        Files.createDirectories(file.getParent());
        var behind = Files.createFile(file.resolveSibling(output));

        say(LogFile.open(file, RotatingFile.Limits.USUAL, console, behind), "once");

        assertThat(file).hasContent("once\n");
        assertThat(console.size()).isZero();
    }

    @Test
    void controlCharactersAreEscaped() {
        say(open(RotatingFile.Limits.USUAL), "gr\u00f6\u00dfer \u001b[2J\u009b1m\u0007\r\u007f",
                "\ta \u20ac");

        assertThat(file).hasContent("gr\u00f6\u00dfer \\x1b[2J\\x9b1m\\x07\\r\\x7f\n\ta \u20ac\n");
    }

    @Test
    void longFilesAreRotatedAndTheOldestDeleted() {
        say(open(SMALL), "1 234567890", "2 234567890", "3 234567890", "4 234567890");

        assertThat(file).hasContent("4 234567890\n");
        assertThat(folder.resolve("log/quorated.log.1")).hasContent("3 234567890\n");
        assertThat(folder.resolve("log/quorated.log.2")).hasContent("2 234567890\n");
        assertThat(folder.resolve("log/quorated.log.3")).doesNotExist();
    }

    @Test
    void aMovedFileIsRecreated() throws IOException {
        var log = open(RotatingFile.Limits.USUAL);
        say(log, "old");
        Files.move(file, folder.resolve("log/yesterday"));
        say(log, "new");
        Files.delete(file);
        log.reopen();
        say(log, "newest");

        assertThat(folder.resolve("log/yesterday")).hasContent("old\n");
        assertThat(file).hasContent("newest\n");
    }

    @Test
    void aTruncatedFileIsWrittenFromItsStart() throws IOException {
        var log = open(RotatingFile.Limits.USUAL);
        say(log, "old");
        Files.write(file, new byte[0]);
        say(log, "new");

        assertThat(file).hasContent("new\n");
    }

    @Test
    void linesGoToStandardOutputWhileTheFileIsUnwritable() throws IOException {
        Files.createDirectories(file);
        var output = Files.createFile(file.resolveSibling("quorated.out"));
        var log = LogFile.open(file, RotatingFile.Limits.USUAL, console, output);
        say(log, "one", "two");
        Files.delete(file);
        say(log, "three");

        assertThat(console.toString(StandardCharsets.UTF_8).lines()).hasSize(3).first().asString()
                .contains("the log " + file + " cannot be written");
        assertThat(console.toString(StandardCharsets.UTF_8)).endsWith("one\ntwo\n");
        assertThat(file).hasContent("three\n");
    }

    @Test
    void aStalledReaderHoldsUpNeitherTheLoggersNorTheFile() throws IOException {
        var goOn = new CountDownLatch(1);
        var stuck = new OutputStream() {

            @Override
            public void write(int one) throws IOException {
                try {
                    goOn.await();
                    console.write(one);
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
        };
        var log = LogFile.open(file, RotatingFile.Limits.USUAL, stuck, folder.resolve("terminal"));
        for (int i = 0; i < 20_000; i++) {
            log.write('\n');
        }
        await().atMost(LIMIT).untilAsserted(() -> {
            log.write('!');
            assertThat(file).content().contains("!");
        });
        assertThat(log.await(Duration.ZERO)).isFalse();
        goOn.countDown();
        assertThat(log.await(LIMIT)).isTrue();
        say(log, "after");

        assertThat(console.toString(StandardCharsets.UTF_8)).contains("lines are missing here")
                .endsWith("after\n");
    }
}
