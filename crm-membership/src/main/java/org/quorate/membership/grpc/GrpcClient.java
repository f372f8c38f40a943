package org.quorate.membership.grpc;

import java.io.IOException;
import java.net.InetAddress;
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
import org.quorate.membership.priority.Threads;

/** Calls one peer over one connection, which it opens when needed. No method blocks. Thread-safe. */
public final class GrpcClient implements AutoCloseable {

    private static final int CONNECT_LIMIT_MS = 4000;
    /** A handshake is costly, and one that was refused will mostly be refused again. */
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(500);

    private final Route route;
    private final HostPort address;
    private final Optional<SSLContext> tls;
    private @Nullable OutgoingCalls current;
    private boolean isClosed;

    /**
     * One way to a peer.
     *
     * @param from the IP address of this machine to connect from
     * @param knownAs the peer's first host, by which TLS knows whom to expect
     */
    public record Route(String from, HostPort to, String knownAs) {}

    public GrpcClient(Route route, Optional<SSLContext> tls) {
        this.route = route;
        this.address = route.to();
        this.tls = tls;
    }

    /** The caller sets the time limit, by cancelling the result. The request may still arrive. */
    public CompletableFuture<byte[]> call(GrpcMethod method, byte[] request) {
        return connection().map(calls -> calls.call(method, request))
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException("the client is closed")));
    }

    /** Whether a connection has passed its handshake. Until then it has time limits of its own. */
    public synchronized boolean isConnected() {
        return current != null && current.isGreeted();
    }

    private synchronized Optional<OutgoingCalls> connection() {
        if (current == null && !isClosed) {
            var tcp = new Socket(Proxy.NO_PROXY);
            var connection = new Http2Connection(tcp);
            var calls = new OutgoingCalls(connection, tls.isPresent() ? "https" : "http");
            Threads.start(Thread.ofPlatform().name("log-replies").daemon(),
                    () -> run(tcp, connection, calls));
            current = calls;
        }
        return Optional.ofNullable(current);
    }

    private void run(Socket tcp, Http2Connection connection, OutgoingCalls calls) {
        var why = new IOException("the connection to " + address + " has ended");
        try {
            // What is unsent when the connection is dropped is of no more use.
            tcp.setSoLinger(true, 0);
            connect(tcp);
            connection.run(connection.secure(tls, Http2Connection.Side.CLIENT, route.knownAs()),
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

    /** The kernel would choose the interface's first address, which may be about to go away. */
    private void connect(Socket tcp) throws IOException {
        var own = InetAddress.getByName(route.from());
        var peer = InetAddress.getByName(address.host());
        if (own.getAddress().length == peer.getAddress().length) {
            tcp.bind(new InetSocketAddress(own, 0));
        }
        tcp.connect(new InetSocketAddress(peer, address.port()), CONNECT_LIMIT_MS);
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
