package org.quorate.membership.grpc;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/** Either end of a connection. One thread calls {@link #run}; any may send or close. */
final class Http2Connection {

    static final int MOST_STREAMS = 2048;

    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
            .getBytes(StandardCharsets.US_ASCII);
    private static final short HEADER_TABLE_SIZE = 1;
    private static final short INITIAL_WINDOW_SIZE = 4;
    private static final int SETTING_BYTES = 6;
    private static final int WINDOW_BYTES = 4 << 20;
    private static final int LONGEST_HEADERS_BYTES = 64 << 10;
    private static final int GREETING_LIMIT_MS = 20_000;
    private static final int KEEPALIVE_SECONDS = 120;
    /** The preferred one first: the C1 compiler does not use the processor's AES instructions. */
    private static final List<String> CIPHERS = List.of("TLS_CHACHA20_POLY1305_SHA256",
            "TLS_AES_128_GCM_SHA256");

    /** Which end this is. */
    enum Side {
        CLIENT, SERVER
    }

    /** Receives what the peer sends, on the reading thread. The stream may have ended meanwhile. */
    interface StreamListener {

        boolean isOpen(int stream);

        void headers(int stream, Map<String, String> headers) throws IOException;

        void message(int stream, byte[] message);

        /** The peer sends no more on the stream. */
        void ended(int stream);

        void cancelled(int stream);
    }

    private final Socket tcp;
    private final FrameWriter writer;
    private final IncomingMessages messages = new IncomingMessages();
    /** The bytes of each stream since the last renewal of the peer's windows. */
    private final Map<Integer, Integer> received = new HashMap<>();
    private final AtomicReference<@Nullable IOException> closedFor = new AtomicReference<>();
    private volatile boolean isGreeted;

    /** The socket need not be connected yet. */
    Http2Connection(Socket tcp) {
        this.tcp = tcp;
        writer = new FrameWriter(this::close);
        writer.send(new Http2Frame(Http2Frame.SETTINGS, 0, 0, ByteBuffer.allocate(2 * SETTING_BYTES)
                .putShort(HEADER_TABLE_SIZE).putInt(0).putShort(INITIAL_WINDOW_SIZE).putInt(WINDOW_BYTES)
                .flip()));
        writer.send(Http2Frame.windowUpdate(0, WINDOW_BYTES));
    }

    FrameWriter writer() {
        return writer;
    }

    /** Whether the peer has passed TLS and spoken HTTP/2. */
    boolean isGreeted() {
        return isGreeted;
    }

    Optional<IOException> closedFor() {
        return Optional.ofNullable(closedFor.get());
    }

    /** It does not block, as closing TLS could. The first reason is kept. */
    void close(IOException why) {
        closedFor.compareAndSet(null, why);
        try {
            tcp.close();
        } catch (IOException e) {
            why.addSuppressed(e);
        }
    }

    /** Returns the socket to talk through, after the handshake if there is TLS. */
    Socket secure(Optional<SSLContext> tls, Side side, String peerHost) throws IOException {
        tcp.setTcpNoDelay(true);
        tcp.setSoTimeout(GREETING_LIMIT_MS);
        // The connections of a peer that lost power would otherwise keep their threads.
        tcp.setKeepAlive(true);
        tcp.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_SECONDS);
        if (tls.isEmpty()) {
            return tcp;
        }
        var socket = (SSLSocket) tls.get().getSocketFactory().createSocket(tcp, peerHost, tcp.getPort(),
                true);
        socket.setUseClientMode(side == Side.CLIENT);
        var allowed = List.of(socket.getEnabledCipherSuites());
        var parameters = new SSLParameters(CIPHERS.stream().filter(allowed::contains).toArray(String[]::new),
                new String[]{"TLSv1.3"});
        parameters.setApplicationProtocols(new String[]{"h2"});
        parameters.setNeedClientAuth(true);
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** Reads until the connection ends. */
    void run(Socket socket, Side side, StreamListener listener) throws IOException {
        var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        var out = new BufferedOutputStream(socket.getOutputStream());
        if (side == Side.CLIENT) {
            out.write(PREFACE);
        } else if (!Arrays.equals(in.readNBytes(PREFACE.length), PREFACE)) {
            throw new ProtocolException("the caller does not speak HTTP/2");
        }
        writer.start(out);
        try {
            while (!tcp.isClosed()) {
                take(Http2Frame.read(in), in, listener);
            }
        } catch (EOFException e) {
            throw new IOException("the peer has closed the connection", e);
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IOException("the peer has sent a frame that is too short", e);
        }
    }

    private void take(Http2Frame frame, DataInputStream in, StreamListener listener) throws IOException {
        int stream = frame.stream();
        switch (frame.type()) {
            case Http2Frame.HEADERS -> listener.headers(stream, readHeaders(frame, in));
            case Http2Frame.DATA -> takeData(frame, listener);
            case Http2Frame.RST_STREAM -> {
                writer.forget(stream);
                listener.cancelled(stream);
            }
            case Http2Frame.SETTINGS -> takeSettings(frame);
            case Http2Frame.PING -> acknowledge(frame, frame.payload());
            case Http2Frame.WINDOW_UPDATE ->
                writer.widen(stream, frame.payload().getInt() & Integer.MAX_VALUE);
            case Http2Frame.GOAWAY -> throw new IOException("the peer is closing the connection");
            default -> {
                // HTTP/2 ignores unknown frames.
            }
        }
        if ((frame.type() == Http2Frame.DATA || frame.type() == Http2Frame.HEADERS)
                && frame.has(Http2Frame.END_STREAM)) {
            listener.ended(stream);
        }
    }

    private static Map<String, String> readHeaders(Http2Frame first, DataInputStream in) throws IOException {
        var block = first.content();
        for (var frame = first; !frame.has(Http2Frame.END_HEADERS);) {
            frame = Http2Frame.read(in);
            int bytes = block.remaining() + frame.payload().remaining();
            if (frame.type() != Http2Frame.CONTINUATION || bytes > LONGEST_HEADERS_BYTES) {
                throw new ProtocolException(
                        "the headers do not end within " + LONGEST_HEADERS_BYTES + " bytes");
            }
            block = ByteBuffer.allocate(bytes).put(block).put(frame.payload()).flip();
        }
        return HeaderBlock.read(block);
    }

    private void takeData(Http2Frame frame, StreamListener listener) throws IOException {
        int stream = frame.stream();
        int total = received.merge(0, frame.payload().limit(), Integer::sum);
        if (listener.isOpen(stream)) {
            received.merge(stream, frame.payload().limit(), Integer::sum);
            messages.keep(listener::isOpen);
            for (var message : messages.add(stream, frame.content())) {
                listener.message(stream, message);
            }
        }
        if (total >= WINDOW_BYTES / 4 || received.size() > MOST_STREAMS) {
            received.forEach((id, bytes) -> {
                if (bytes > 0 && (id == 0 || listener.isOpen(id))) {
                    writer.send(Http2Frame.windowUpdate(id, bytes));
                }
            });
            received.clear();
        }
    }

    private void takeSettings(Http2Frame frame) throws IOException {
        while (frame.payload().hasRemaining()) {
            short setting = frame.payload().getShort();
            int value = frame.payload().getInt();
            if (setting == INITIAL_WINDOW_SIZE) {
                writer.setInitialWindow(value);
            }
        }
        isGreeted = true;
        tcp.setSoTimeout(0);
        acknowledge(frame, ByteBuffer.allocate(0));
    }

    private void acknowledge(Http2Frame frame, ByteBuffer payload) {
        if (!frame.has(Http2Frame.ACK)) {
            writer.send(new Http2Frame(frame.type(), Http2Frame.ACK, 0, payload));
        }
    }
}
