package org.quorate.membership.grpc;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.HostPort;

/** Calls one peer over one connection, which it opens when needed. No method blocks. Thread-safe. */
public final class GrpcClient implements AutoCloseable {

    private static final int CONNECT_LIMIT_MS = 4000;
    /** A handshake is costly, and one that was refused will mostly be refused again. */
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(500);

    private final HostPort address;
    private final Optional<SSLContext> tls;
    private @Nullable OutgoingCalls current;
    private boolean isClosed;

    public GrpcClient(HostPort address, Optional<SSLContext> tls) {
        this.address = address;
        this.tls = tls;
    }

    /** The caller sets the time limit, by cancelling the result. The request may still arrive. */
    public CompletableFuture<byte[]> call(GrpcMethod method, byte[] request) {
        return connection().map(calls -> calls.call(method, request))
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException("the client is closed")));
    }

    /** Begins to connect, unless there is a connection. */
    public void connect() {
        var _ = connection();
    }

    private synchronized Optional<OutgoingCalls> connection() {
        if (current == null && !isClosed) {
            var tcp = new Socket(Proxy.NO_PROXY);
            var connection = new Http2Connection(tcp);
            var calls = new OutgoingCalls(connection, tls.isPresent() ? "https" : "http");
            Thread.ofPlatform().name("log-replies").daemon().start(() -> run(tcp, connection, calls));
            current = calls;
        }
        return Optional.ofNullable(current);
    }

    private void run(Socket tcp, Http2Connection connection, OutgoingCalls calls) {
        var why = new IOException("the connection to " + address + " has ended");
        try {
            // What is unsent when the connection is dropped is of no more use.
            tcp.setSoLinger(true, 0);
            tcp.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_LIMIT_MS);
            connection.run(connection.secure(tls, Http2Connection.Side.CLIENT, address.host()),
                    Http2Connection.Side.CLIENT, calls);
        } catch (IOException | RuntimeException e) {
            why = new IOException(address + ": " + e.getMessage(), e);
        } finally {
            if (tcp.isConnected() && !connection.isGreeted()) {
                CompletableFuture.delayedExecutor(AFTER_REFUSAL.toMillis(), TimeUnit.MILLISECONDS)
                        .execute(() -> forget(calls));
            } else {
                forget(calls);
            }
            calls.close(why);
        }
    }

    private synchronized void forget(OutgoingCalls ended) {
        if (ended.equals(current)) {
            current = null;
        }
    }

    /** Fails the open calls. The next call connects anew. */
    public void disconnect() {
        OutgoingCalls dropped;
        synchronized (this) {
            dropped = current;
            current = null;
        }
        if (dropped != null) {
            dropped.close(new IOException("the connection to " + address + " was dropped"));
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        disconnect();
    }
}
