package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.crmsh.backup.BackupFile;
import org.quorate.crmsh.commands.session.ShellFixture;
import org.quorate.model.Configuration;

/** What is typed or piped in Latin-1 reaches the shell with its letters lost. */
class UndecodableInputTest {

    private static final String LOST = new String("äöüßäöüß".getBytes(StandardCharsets.ISO_8859_1),
            StandardCharsets.UTF_8);

    @AutoClose
    private final ShellFixture shell;
    private final Path backup;

    UndecodableInputTest(@TempDir Path folder) throws IOException {
        shell = new ShellFixture(folder);
        backup = folder.resolve("web.backup");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster backup FILE", "resource secret web set password"})
    void aSecretIsRefused(String command) {
        shell.screen.answering(LOST, LOST);

        assertThat(shell.refused(command.replace("FILE", backup.toString()))).contains("is not UTF-8");
        assertThat(backup).doesNotExist();
    }

    @Test
    void aLineOfThePromptIsRefused() {
        assertThat(shell.refused("resource param web set state " + LOST)).contains("is not UTF-8");
        assertThat(shell.shown()).doesNotContain(LOST);
    }

    @Test
    void aBackupThatWasMadeUnderSuchAPassphraseOpensWithAWarning() throws IOException {
        Files.write(backup,
                new BackupFile("old", Instant.EPOCH, Configuration.EMPTY, new TreeMap<>(), new TreeMap<>())
                        .encrypted(LOST));
        shell.screen.answering(LOST, "n");

        assertThat(shell.refused("cluster restore " + backup)).contains("many other passphrases open this");
        assertThat(shell.screen.out).anyMatch(line -> line.startsWith("backup of old"));
    }
}
