package org.quorate.crmsh.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;

/** An HTTP/1.1 connection for sequential requests. Supports Content-Length and chunked responses. */
final class ClientConnection {

    private static final int LONGEST_LINE = 16_384;
    /** More than any answer about a state of the largest size, 64 MiB. */
    private static final int LONGEST_BODY = 256 * 1024 * 1024;

    private final Transport transport;
    /** Header lines for every request. */
    private final String fields;
    private final ByteBuffer in = ByteBuffer.allocate(16_384).flip();
    private long deadline;

    ClientConnection(Transport transport, String fields) {
        this.transport = transport;
        this.fields = fields;
    }

    /** @param isLast whether the connection cannot be used again */
    record Response(int status, ByteBuffer body, boolean isLast) {}

    Response call(String method, String path, byte[] body, Duration limit) throws IOException {
        deadline = System.nanoTime() + limit.toNanos();
        try {
            send(method, path, body);
        } catch (IOException e) {
            // A daemon that refuses a call closes the connection, and its reason can still be read.
            if (e instanceof InterruptedIOException || !fill()) {
                throw e;
            }
        }
        var status = line();
        var words = status.split(" ", 3);
        if (words.length < 2 || !words[0].startsWith("HTTP/1.")) {
            throw new IOException("no HTTP answer");
        }
        long length = -1;
        boolean isChunked = false;
        boolean isLast = false;
        for (var header = line(); !header.isEmpty(); header = line()) {
            var lower = header.toLowerCase(Locale.ROOT);
            if (lower.startsWith("content-length:")) {
                length = number(lower.substring(15).strip(), 10);
            } else if (lower.startsWith("transfer-encoding:")) {
                isChunked = lower.contains("chunked");
            } else if (lower.startsWith("connection:")) {
                isLast = lower.contains("close");
            }
        }
        boolean untilEnd = !isChunked && length < 0;
        return new Response((int) number(words[1], 10), ByteBuffer.wrap(body(isChunked, length)),
                isLast || untilEnd);
    }

    private void send(String method, String path, byte[] body) throws IOException {
        var head = method + " " + path + " HTTP/1.1\r\nHost: quorate\r\n" + fields + "Content-Length: "
                + body.length
                + (body.length > 0 ? "\r\nContent-Type: application/json" : "") + "\r\n\r\n";
        var bytes = ByteBuffer.allocate(head.length() + body.length)
                .put(head.getBytes(StandardCharsets.ISO_8859_1)).put(body).flip();
        transport.write(bytes, deadline);
    }

    private byte[] body(boolean isChunked, long length) throws IOException {
        var out = new ByteArrayOutputStream();
        if (!isChunked) {
            copy(length < 0 ? Long.MAX_VALUE : length, out);
            return out.toByteArray();
        }
        for (long size = chunkSize(); size > 0; size = chunkSize()) {
            copy(size, out);
            line();
        }
        while (!line().isEmpty()) {
            // Trailers are ignored.
        }
        return out.toByteArray();
    }

    private long chunkSize() throws IOException {
        var line = line();
        int semicolon = line.indexOf(';');
        return number((semicolon < 0 ? line : line.substring(0, semicolon)).strip(), 16);
    }

    private void copy(long wanted, ByteArrayOutputStream out) throws IOException {
        if (wanted != Long.MAX_VALUE && wanted > LONGEST_BODY) {
            throw new IOException("an answer of " + wanted + " bytes");
        }
        long left = wanted;
        while (left > 0) {
            if (!in.hasRemaining() && !fill()) {
                if (wanted == Long.MAX_VALUE) {
                    return;
                }
                throw new IOException("the daemon closed the connection");
            }
            int some = (int) Math.min(left, in.remaining());
            out.write(in.array(), in.position(), some);
            in.position(in.position() + some);
            left -= some;
            if (out.size() > LONGEST_BODY) {
                throw new IOException("an answer of more than " + LONGEST_BODY + " bytes");
            }
        }
    }

    private static long number(String text, int radix) throws IOException {
        try {
            return Long.parseLong(text, radix);
        } catch (NumberFormatException e) {
            throw new IOException("'" + text + "' instead of a number", e);
        }
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        while (true) {
            if (!in.hasRemaining() && !fill()) {
                throw new IOException("the daemon closed the connection");
            }
            char c = (char) (in.get() & 0xff);
            if (c == '\n') {
                return line.toString();
            }
            if (c != '\r') {
                line.append(c);
            }
            if (line.length() > LONGEST_LINE) {
                throw new IOException("a header of more than " + LONGEST_LINE + " bytes");
            }
        }
    }

    /** Waits for data and reads it into the buffer. Returns false at the end of the stream. */
    private boolean fill() throws IOException {
        in.clear();
        try {
            return transport.read(in, deadline);
        } finally {
            in.flip();
        }
    }

    void close() {
        try {
            transport.close();
        } catch (IOException e) {
            // The connection is discarded anyway.
        }
    }
}
