package org.quorate.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestReaderTest {

    private static RequestReader reading(String text) {
        return new RequestReader(new ByteArrayInputStream(text.getBytes(ISO_8859_1)), () -> {});
    }

    @Test
    void readsOneRequestAfterAnother() throws IOException {
        var reader = reading("POST /a HTTP/1.1\r\nauthorization: bearer  t\r\nContent-Length: 2\r\n\r\n{}"
                + "GET /role/web\n\n");

        var first = reader.head();
        assertThat(List.of(first.token(), first.length(), first.isLast())).isEqualTo(List.of("t", 2L, false));
        assertThat(reader.body(2)).asString(ISO_8859_1).isEqualTo("{}");
        var second = reader.head();
        assertThat(second.line().getUri()).isEqualTo("/role/web");
        assertThat(second.isLast()).isTrue();
    }

    @Test
    void aRequestThatBreaksOffIsNone() throws IOException {
        assertThatThrownBy(reading("POST /v1/leave HTTP/1.1\r\nHost: q\r\n")::head)
                .isInstanceOf(EOFException.class);

        var reader = reading("POST /a HTTP/1.1\r\nContent-Length: 3\r\n\r\n{}");
        assertThat(reader.head().length()).isEqualTo(3);
        assertThatThrownBy(() -> reader.body(3)).isInstanceOf(CallRefusal.class);
    }

    @Test
    void eachHeadHasItsOwnLimit() throws IOException {
        var fields = "A: 123\r\n".repeat(RequestReader.LONGEST_HEAD / 8 - 3);
        var longest = "GET /123456 HTTP/1.1\r\n" + fields + "\r\n";
        var reader = reading(longest + longest + longest.replace("456", "4567"));

        assertThat(List.of(reader.head().length(), reader.head().length())).containsOnly(0L);
        assertThatThrownBy(reader::head).isInstanceOf(CallRefusal.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET / HTTP/2.0", "GET / HTTP/1.1\r\nno colon",
            "GET / HTTP/1.1\r\nContent-Length: -1",
            "GET / HTTP/1.1\r\nContent-Length: 1\r\nContent-Length: 2"})
    void refusesAMalformedHead(String head) {
        assertThatThrownBy(reading(head + "\r\n\r\n")::head).isInstanceOf(CallRefusal.class);
    }

    private static RequestReader chunked(String body) throws IOException {
        var reader = reading("POST /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n" + body);
        assertThat(reader.head().length()).isNegative();
        return reader;
    }

    @Test
    void readsABodyInChunksAndThenTheNextRequest() throws IOException {
        var reader = chunked("1;a=b\r\n{\r\n1\r\n}\r\n0\r\nSum: 1\r\n\r\nGET /b HTTP/1.1\r\n\r\n");

        assertThat(reader.chunks(100)).asString().isEqualTo("{}");
        assertThat(reader.head().line().getUri()).isEqualTo("/b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2\r\n{", "zz\r\n{}\r\n0\r\n\r\n", "-1\r\n", "5\r\n12345\r\n0\r\n\r\n",
            "1\r\nab\r\n0\r\n\r\n"})
    void refusesChunksThatAreBrokenOrTooMany(String body) throws IOException {
        var reader = chunked(body);

        assertThatThrownBy(() -> reader.chunks(4)).isInstanceOf(CallRefusal.class);
    }
}
