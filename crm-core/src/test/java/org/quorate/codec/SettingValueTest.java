package org.quorate.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingValueTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"/run/q  # tmpfs | /run/q", "\"a b\" | a b",
            "'a # b' # why | a # b", "\u201ca\u201d | a", "a#b | a#b"})
    void quotesAndCommentsAreNoPartOfAValue(String written, String value) {
        assertThat(SettingValue.of("run", written, folder)).isEqualTo(value);
    }

    @Test
    void aPathThatExistsAsWrittenIsKept() throws IOException {
        Files.createDirectory(folder.resolve("data # disk"));

        assertThat(SettingValue.of("data", "data # disk", folder)).isEqualTo("data # disk");
        assertThat(SettingValue.of("cluster", "data # disk", folder)).isEqualTo("data");
    }
}
