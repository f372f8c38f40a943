package org.quorate.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.channels.Channels;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Reply;
import org.quorate.api.http.Response;
import org.quorate.api.http.ServerConnection;
import org.quorate.codec.ChangeReplies.Committed;

/** Whatever a caller of the API sends, it gets HTTP or nothing. */
public final class HttpFuzzer {

    private HttpFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        var sent = new ByteArrayOutputStream();
        try (var connection = new ServerConnection(new ByteArrayInputStream(input),
                Channels.newChannel(sent), sent)) {
            connection.serve(new Welcome());
        }
        if (sent.size() > 0) {
            assertThat(sent.toString(ISO_8859_1)).startsWith("HTTP/1.1 ");
        }
    }

    private static final class Welcome implements ServerConnection.Handler {

        @Override
        public Response answer(HttpRequest request) {
            return Response.of(Reply.ok(Committed.NOTHING));
        }

        @Override
        public boolean takesBodyWith(String token) {
            return !token.isEmpty();
        }
    }
}
