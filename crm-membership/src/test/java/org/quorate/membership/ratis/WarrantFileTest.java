package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.membership.LogStartFailed;

class WarrantFileTest {

    @TempDir
    private Path folder;

    @Test
    void isReadAsItWasWritten() throws IOException, LogStartFailed {
        assertThat(WarrantFile.read(folder)).isEmpty();
        var warrant = new WarrantFile(41, List.of(-7L, 3L), "{\"how\": \"Jürgen\"}\n");

        warrant.write(folder);

        assertThat(WarrantFile.read(folder)).hasValue(warrant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "41\n{}", "41 7", "41 7\n", "41 seven\n{}", "\0\0\0"})
    void aDamagedFileIsNamedAndNeverIgnored(String text) throws IOException {
        Files.writeString(folder.resolve("warrant"), text);

        assertThatThrownBy(() -> WarrantFile.read(folder)).isInstanceOf(LogStartFailed.class)
                .hasMessageContaining("warrant");
    }
}
