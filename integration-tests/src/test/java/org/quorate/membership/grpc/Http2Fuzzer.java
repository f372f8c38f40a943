package org.quorate.membership.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

/** Whatever a peer sends to the log's port, only its connection ends, and with a reason. */
public final class Http2Fuzzer {

    private Http2Fuzzer() {}

    /** A whole call. */
    public static byte[] example() throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        Http2Frame.headers(1, 0, HeaderBlock.PATH, "/log/append").write(bytes);
        Http2Frame.message(1, Http2Frame.END_STREAM, new byte[3]).write(bytes);
        return bytes.toByteArray();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        try (var socket = new Recording(input)) {
            var connection = new Http2Connection(socket);
            connection.run(socket, Http2Connection.Side.SERVER, new IncomingCalls(connection.writer(),
                    (_, message) -> CompletableFuture.completedFuture(message)));
        } catch (IOException end) {
            assertThat(end.getMessage()).isNotBlank();
        }
    }

    /** It is never connected. */
    private static final class Recording extends Socket {

        private final InputStream received;

        Recording(byte[] input) {
            received = new ByteArrayInputStream(input);
        }

        @Override
        public InputStream getInputStream() {
            return received;
        }

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }
    }
}
