package org.quorate.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection: HTTP/1.1 requests with Content-Length, one after another (RFC 9112).
 *
 * <p>Legal transitions: WAITING (for bytes of the peer) to ANSWERING to WAITING; either to closed. Only a
 * connection that is WAITING can be idle.
 */
public final class ServerConnection implements AutoCloseable {

    /** The size limit of a request body, in bytes. */
    public static final int LONGEST_BODY = 4 << 20;

    /** The size limit of the request line and headers, in bytes. */
    static final int LONGEST_HEAD = 16 << 10;

    /** How much of an oversized body is read and discarded, so that its sender gets to read the reply. */
    private static final long DISCARD_LIMIT = 64L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ServerConnection.class);
    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1);

    private final ReadableByteChannel in;
    private final WritableByteChannel out;
    private final Closeable socket;
    private final ByteBuffer buffer = ByteBuffer.allocate(LONGEST_HEAD).limit(0);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile long waitingSince = System.nanoTime();
    private volatile boolean answering;
    private volatile boolean last;

    /** What a port does with its requests. */
    @FunctionalInterface
    public interface Handler {

        Response answer(HttpRequest request);

        /** If not, the body is not read, and the request is the last of its connection. */
        default boolean takesBodyWith(String token) {
            return false;
        }
    }

    private record Head(String method, String target, TreeMap<String, String> fields, boolean isLast) {

        String token() {
            var words = fields.getOrDefault("authorization", "").split(" +", 2);
            return words.length == 2 && words[0].equalsIgnoreCase("Bearer") ? words[1] : "";
        }
    }

    /**
     * Takes over an accepted connection.
     *
     * @param socket closing it ends a read or write at once
     */
    public ServerConnection(ReadableByteChannel in, WritableByteChannel out, Closeable socket) {
        this.in = in;
        this.out = out;
        this.socket = socket;
    }

    /** Answers one request after another until either side closes. */
    public void serve(Handler handler) {
        try {
            boolean goesOn = true;
            while (goesOn && !last) {
                goesOn = serveOne(handler);
            }
        } catch (IOException e) {
            LOG.debug("a connection of the API ended: {}", e.getMessage());
        } finally {
            ended.countDown();
            close();
        }
    }

    private boolean serveOne(Handler handler) throws IOException {
        Optional<Head> head;
        var body = new byte[0];
        try {
            head = readHead();
            if (head.isEmpty()) {
                return false;
            }
            if (handler.takesBodyWith(head.get().token())) {
                body = readBody(head.get());
            } else if (head.get().fields().containsKey("transfer-encoding")
                    || length(head.get().fields().getOrDefault("content-length", "0")) > 0) {
                last = true;
            }
        } catch (CallRefusal refusal) {
            write(Response.of(refusal.reply()).last(), "");
            return false;
        }
        answering = true;
        var response = answered(handler, head.get(), body);
        answering = false;
        waitingSince = System.nanoTime();
        response = last || head.get().isLast() ? response.last() : response;
        write(response, head.get().method());
        return !response.isLast();
    }

    private static Response answered(Handler handler, Head head, byte[] body) {
        try {
            return handler.answer(HttpRequest.of(head.method(), head.target(), body, head.token()));
        } catch (IllegalArgumentException e) {
            return Response
                    .of(Reply.problem(Reply.MALFORMED, head.target(), "is not a path: " + e.getMessage()));
        }
    }

    // ----- reading

    /** Reads the request line and headers; empty if the client closed the connection cleanly. */
    private Optional<Head> readHead() throws IOException {
        var line = readLine();
        if (line.isEmpty()) {
            return Optional.empty();
        }
        // Some load balancers name no version.
        var words = (line.get().matches("[A-Z]+ /\\S*") ? line.get() + " HTTP/1.0" : line.get()).split(" ",
                -1);
        if (words.length != 3 || !words[2].startsWith("HTTP/1.")) {
            throw new CallRefusal(Reply.MALFORMED, "", "this is not an HTTP/1.1 request");
        }
        var fields = new TreeMap<String, String>();
        int length = line.get().length();
        for (var field = readLine(); !field.equals(Optional.of("")); field = readLine()) {
            if (field.isEmpty()) {
                return Optional.empty();
            }
            length += field.get().length();
            int colon = field.get().indexOf(':');
            if (colon < 1 || length > LONGEST_HEAD) {
                throw new CallRefusal(Reply.MALFORMED, "",
                        "the head of the request is malformed or longer than "
                                + LONGEST_HEAD + " bytes");
            }
            fields.put(field.get().substring(0, colon).toLowerCase(Locale.ROOT),
                    field.get().substring(colon + 1).strip());
        }
        var wish = fields.getOrDefault("connection", words[2].equals("HTTP/1.0") ? "close" : "keep-alive");
        return Optional.of(new Head(words[0], words[1], fields,
                wish.equalsIgnoreCase("close")));
    }

    /** Reads a line without its terminator; empty when the peer closed the connection. */
    private Optional<String> readLine() throws IOException {
        var line = new StringBuilder();
        while (line.length() <= LONGEST_HEAD) {
            if (!buffer.hasRemaining() && !fill()) {
                return Optional.empty();
            }
            char next = (char) (buffer.get() & 0xff);
            if (next == '\n') {
                int end = line.length() > 0 && line.charAt(line.length() - 1) == '\r'
                        ? line.length() - 1
                        : line.length();
                return Optional.of(line.substring(0, end));
            }
            line.append(next);
        }
        throw new CallRefusal(Reply.MALFORMED, "",
                "a line of the request's head is longer than " + LONGEST_HEAD);
    }

    private boolean fill() throws IOException {
        buffer.clear();
        int count = in.read(buffer);
        buffer.flip();
        waitingSince = System.nanoTime();
        return count > 0;
    }

    private byte[] readBody(Head head) throws IOException {
        if (head.fields().containsKey("transfer-encoding")) {
            throw new CallRefusal(Reply.MALFORMED, "", "send the body with Content-Length, not in chunks");
        }
        long length = length(head.fields().getOrDefault("content-length", "0"));
        boolean waits = head.fields().getOrDefault("expect", "").equalsIgnoreCase("100-continue");
        if (length > LONGEST_BODY) {
            if (!waits) {
                waste(Math.min(length, DISCARD_LIMIT));
            }
            throw new CallRefusal(Reply.TOO_LARGE, "",
                    "the body has " + length + " bytes, the limit is " + LONGEST_BODY);
        }
        if (waits) {
            writeFully(ByteBuffer.wrap(CONTINUE));
        }
        var body = new byte[(int) length];
        for (int have = 0; have < body.length;) {
            if (!buffer.hasRemaining() && !fill()) {
                throw new CallRefusal(Reply.MALFORMED, "",
                        "the body ends after " + have + " of " + length + " bytes");
            }
            int count = Math.min(buffer.remaining(), body.length - have);
            buffer.get(body, have, count);
            have += count;
        }
        return body;
    }

    private static long length(String text) {
        if (!text.matches("\\d{1,15}")) {
            throw new CallRefusal(Reply.MALFORMED, "", "Content-Length is not a number: " + text);
        }
        return Long.parseLong(text);
    }

    private void waste(long length) throws IOException {
        for (long left = length; left > 0;) {
            if (!buffer.hasRemaining() && !fill()) {
                return;
            }
            int count = (int) Math.min(left, buffer.remaining());
            buffer.position(buffer.position() + count);
            left -= count;
        }
    }

    // ----- writing

    private void write(Response response, String method) throws IOException {
        var head = response.head().getBytes(ISO_8859_1);
        var body = method.equals("HEAD") ? new byte[0] : response.body();
        int first = Math.min(body.length, LONGEST_HEAD);
        writeFully(ByteBuffer.allocate(head.length + first).put(head).put(body, 0, first).flip());
        writeFully(ByteBuffer.wrap(body, first, body.length - first));
    }

    private void writeFully(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            out.write(bytes);
            waitingSince = System.nanoTime();
        }
    }

    /** Replies without reading the request, and sends nothing more. */
    public void refuse(Reply reply) {
        try {
            write(Response.of(reply).last(), "");
            if (socket instanceof SocketChannel channel) {
                channel.shutdownOutput();
            }
        } catch (IOException e) {
            LOG.debug("a caller of the API did not wait for its refusal: {}", e.getMessage());
        }
    }

    /** Discards the peer's input until it ends, up to {@link #DISCARD_LIMIT}. */
    public void awaitEnd() {
        try {
            waste(DISCARD_LIMIT);
        } catch (IOException e) {
            LOG.debug("a refused connection of the API ended: {}", e.getMessage());
        }
    }

    // ----- ending

    boolean isWaiting() {
        return !answering;
    }

    /** How long it has made no progress at {@code now}, a reading of {@link System#nanoTime}. */
    Duration waited(long now) {
        return Duration.ofNanos(now - waitingSince);
    }

    public void closeIfIdle(Duration idle) {
        if (isWaiting() && waited(System.nanoTime()).compareTo(idle) > 0) {
            close();
        }
    }

    /**
     * Closes the connection once the running call has replied, or at the limit. An idle connection closes at
     * once.
     */
    public void endAfterReply(Duration limit) {
        last = true;
        if (!answering) {
            close();
        }
        try {
            ended.await(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("closing a connection of the API: {}", e.getMessage());
        }
    }
}
