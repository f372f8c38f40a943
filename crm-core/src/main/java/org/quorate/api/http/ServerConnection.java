package org.quorate.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.quorate.api.http.RequestReader.Head;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection: HTTP/1.1 requests, one after another (RFC 9112).
 *
 * <p>Legal transitions: WAITING (for bytes of the peer) to ANSWERING to WAITING; either to closed. Only a
 * connection that is WAITING can be idle.
 */
public final class ServerConnection implements AutoCloseable {

    /** The size limit of a request body, in bytes. */
    public static final int LONGEST_BODY = 4 << 20;

    /** This much of a body is sent in one write with its head. */
    private static final int FIRST_PART = 16 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(ServerConnection.class);
    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1);

    private final RequestReader in;
    private final WritableByteChannel out;
    private final Closeable socket;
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

    /**
     * Takes over an accepted connection.
     *
     * @param socket closing it ends a read or write at once
     */
    public ServerConnection(InputStream in, WritableByteChannel out, Closeable socket) {
        this.in = new RequestReader(in, () -> waitingSince = System.nanoTime());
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
        Head head;
        var body = new byte[0];
        try {
            head = in.head();
            if (handler.takesBodyWith(head.token())) {
                body = readBody(head);
            } else if (head.length() != 0) {
                last = true;
            }
        } catch (CallRefusal refusal) {
            write(Response.of(refusal.reply()).last(), "");
            return false;
        }
        answering = true;
        var response = answered(handler, head, body);
        answering = false;
        waitingSince = System.nanoTime();
        response = last || head.isLast() ? response.last() : response;
        write(response, head.line().getMethod());
        return !response.isLast();
    }

    private static Response answered(Handler handler, Head head, byte[] body) {
        try {
            return handler.answer(
                    HttpRequest.of(head.line().getMethod(), head.line().getUri(), body, head.token()));
        } catch (IllegalArgumentException e) {
            return Response
                    .of(Reply.problem(Reply.MALFORMED, head.line().getUri(),
                            "is not a path: " + e.getMessage()));
        }
    }

    private byte[] readBody(Head head) throws IOException {
        if (head.length() > LONGEST_BODY) {
            if (!head.awaitsContinue()) {
                in.discard(head.length());
            }
            throw new CallRefusal(Reply.TOO_LARGE, "",
                    "the body has " + head.length() + " bytes, the limit is " + LONGEST_BODY);
        }
        if (head.awaitsContinue()) {
            writeFully(ByteBuffer.wrap(CONTINUE));
        }
        return head.length() < 0 ? in.chunks(LONGEST_BODY) : in.body((int) head.length());
    }

    // ----- writing

    private void write(Response response, String method) throws IOException {
        var head = response.head().getBytes(ISO_8859_1);
        var body = method.equals("HEAD") ? new byte[0] : response.body();
        int first = Math.min(body.length, FIRST_PART);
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

    /** Discards the peer's input until it ends, up to the reader's limit. */
    public void awaitEnd() {
        try {
            in.discard(Long.MAX_VALUE);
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
