package org.quorate.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedFileTest {

    /** A small CIB, packed by bzip2. */
    private static final String PACKED_CIB = "QlpoOTFBWSZTWSq6YcAAAAtbgAAQUAOIpwAAv+/fgCAAaDU9U0AxogA"
            + "xNAaTU9RtTNQABpoDErwawyzdNWxgExe4IQrcPyFpiQYzhV70sUkO10"
            + "xjIzcKkf112cYXEpI9w88K1B8YWdhC10MmMMBLRQ3xQqOhCRXtW4HQc"
            + "wy5T/F3JFOFCQKrphwA";
    /** {@code abcab} 50,000 times, in blocks of 100,000 bytes. */
    private static final String PACKED_ROWS = "QlpoMTFBWSZTWXAyEcYAThwBADgAIABAUkDMbioKjUoKjoqCoxUFR5i"
            + "grJMprIr04RKAThwAgBwAEAAqClGClNMVBUYqCowqCo6VBUYxQVkmU1"
            + "nxw1SiAE4vAQA4ACAAUGYClNMKFRqkKjVSFRwoVHi7kinChIDWxL+I";
    private static final String LINES = "primitive büro Dummy\ngroup g büro\n";

    private static SavedFile saved(String text) {
        return SavedFile.of(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32"})
    void readsWhatAByteOrderMarkAnnounces(String charset) {
        assertThat(SavedFile.of(("\ufeff" + LINES).getBytes(Charset.forName(charset))))
                .isEqualTo(saved(LINES));
    }

    @Test
    void guessesNoEncoding() {
        assertThat(SavedFile.of("node n1".getBytes(StandardCharsets.UTF_16LE)).problems()).singleElement()
                .asString().startsWith("line 1, column 2: this is not UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a \"b\" # \u00fc", "a 51 ! \u00fc", "#\u00fc", "a # it's \u00c2\u0085 \u00fc",
            "<cib>\n<!-- a\n\u00fc --></cib>"})
    void theBytesOfACommentDoNotMatter(String text) {
        assertThat(SavedFile.of(text.getBytes(StandardCharsets.ISO_8859_1)).problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a \"b # \u00fc\"", "a b#\u00fc", "rule #uname eq \u00fc", "<cib> # \u00fc</cib>",
            "{\"a\": \"\u00fc\"}"})
    void whatOnlyLooksLikeACommentIsNone(String text) {
        assertThat(SavedFile.of(text.getBytes(StandardCharsets.ISO_8859_1)).problems()).hasSize(1);
    }

    @Test
    void namesEachPlaceThatIsNotUtf8ExceptInComments() {
        var bytes = ("# Büro\n" + LINES).getBytes(StandardCharsets.ISO_8859_1);

        assertThat(SavedFile.of(bytes).problems()).extracting(Object::toString)
                .satisfiesExactly(
                        first -> assertThat(first)
                                .startsWith("line 2, column 12: this is not UTF-8; save the file as"),
                        second -> assertThat(second).startsWith("line 3, column 10: "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\r\nb\r\n", "a\rb\r", "\u001b[1;32ma\u001b[0m\nb\u001b(B\u001b[m\n",
            "\u001b]0;title\u0007a\nb\n"})
    void normalizesLineEndingsAndStripsColours(String text) {
        assertThat(saved(text).text()).isEqualTo("a\nb\n");
    }

    @ParameterizedTest
    @CsvSource({"<cib/>,XML", "'  <resources/>',XML", "'Current CIB:\n<cib>\n</cib>',XML",
            "'{\"v\": 1}',JSON",
            "primitive a Dummy,LINES", "'',LINES"})
    void detectsTheFormatFromTheContent(String text, SavedFile.Kind kind) {
        assertThat(saved(text).kind()).isEqualTo(kind);
    }

    @Test
    void findsXmlBetweenLinesOfOtherPrograms() {
        var saved = saved(
                "# cibadmin -Q\n<?xml version=\"1.0\" encoding=\"UTF-16\"?>\n<cib>\n</cib>\nroot@n1:~# ");

        assertThat(saved.text().strip()).isEqualTo("<cib>\n</cib>");
        assertThat(saved.text().lines().toList().indexOf("<cib>")).isEqualTo(2);
    }

    @Test
    void xmlMustBeUtf8WhateverItDeclares() {
        var text = "<?xml version='1.0' encoding='ISO-8859-1'?>\n<cib a='ü'/>";

        assertThat(SavedFile.of(text.getBytes(StandardCharsets.ISO_8859_1)).problems()).singleElement()
                .asString().startsWith("line 2, column 9: this is not UTF-8");
    }

    @Test
    void unpacksWhatPacemakerSaves() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(LINES.getBytes(StandardCharsets.UTF_8));
        }

        assertThat(SavedFile.of(packed.toByteArray()).text()).isEqualTo(LINES);
        assertThat(SavedFile.of(Base64.getDecoder().decode(PACKED_CIB)).text()).startsWith("<cib epoch=\"7\"")
                .endsWith("</cib>");
        assertThat(SavedFile.of(Base64.getDecoder().decode(PACKED_ROWS)).text())
                .isEqualTo("abcab".repeat(50_000));
    }

    @Test
    void refusesDamagedOrOversizedArchives() {
        var packed = Base64.getDecoder().decode(PACKED_CIB);
        var changed = packed.clone();
        changed[90] ^= 4;

        for (var wrong : new byte[][]{changed, Arrays.copyOf(packed, 100), {'B', 'Z', 'h'},
                {0x1f, (byte) 0x8b}}) {
            assertThatThrownBy(() -> SavedFile.of(wrong)).isInstanceOf(CodecException.class)
                    .hasMessageContaining("damaged or cut short");
        }
        assertThatThrownBy(() -> SavedFile.of(new byte[]{'P', 'K', 3, 4, 0}))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("unpack it first");
    }
}
