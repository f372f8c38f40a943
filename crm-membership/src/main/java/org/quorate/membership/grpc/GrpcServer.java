package org.quorate.membership.grpc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.quorate.membership.HostPort;
import org.quorate.membership.priority.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections, each with its own thread. With TLS, every caller must show a certificate. */
public final class GrpcServer implements AutoCloseable {

    /** Of callers that have not greeted yet. It is a separate limit, so that strangers displace no peer. */
    static final int MOST_STRANGERS = 64;
    private static final int MOST_PEERS = 256;
    private static final Duration AFTER_FAILURE = Duration.ofMillis(100);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(GrpcServer.class);

    /** Answers the requests of one connection. */
    public interface Responder {

        /** The next request is read when this returns. An exception refuses the call, with its message. */
        CompletionStage<byte[]> reply(String path, byte[] request) throws IOException;
    }

    private final ServerSocket socket;
    private final Optional<SSLContext> tls;
    private final Function<List<X509Certificate>, Responder> responders;
    /** The oldest first. */
    private final List<Accepted> connections = new CopyOnWriteArrayList<>();
    private final Thread acceptor;

    private record Accepted(InetAddress from, Http2Connection connection) {}

    private GrpcServer(ServerSocket socket, Optional<SSLContext> tls,
            Function<List<X509Certificate>, Responder> responders) {
        this.socket = socket;
        this.tls = tls;
        this.responders = responders;
        acceptor = Thread.ofPlatform().name("log-accept").daemon().unstarted(this::accept);
    }

    /** Each connection gets a responder for its caller's certificates; there are none without TLS. */
    public static GrpcServer listen(HostPort address, Optional<SSLContext> tls,
            Function<List<X509Certificate>, Responder> responders) throws IOException {
        var server = new GrpcServer(
                new ServerSocket(address.port(), MOST_PEERS, InetAddress.getByName(address.host())),
                tls, responders);
        server.acceptor.start();
        return server;
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                var tcp = socket.accept();
                var accepted = new Accepted(tcp.getInetAddress(), new Http2Connection(tcp));
                makeRoom(Http2Connection::isGreeted, MOST_PEERS);
                makeRoom(Predicate.not(Http2Connection::isGreeted), MOST_STRANGERS);
                connections.add(accepted);
                Threads.start(Thread.ofPlatform().name("log-requests").daemon(), () -> serve(accepted));
            } catch (IOException e) {
                LOG.debug("no connection accepted: {}", e.getMessage());
                LockSupport.parkNanos(socket.isClosed() ? 0 : AFTER_FAILURE.toNanos());
            }
        }
        connections.forEach(accepted -> end(accepted, new IOException("the server is closed")));
    }

    /** Closes the oldest connection of the address that has the most. */
    private void makeRoom(Predicate<Http2Connection> kind, int limit) {
        var open = connections.stream().filter(accepted -> kind.test(accepted.connection())).toList();
        if (open.size() >= limit) {
            var most = Collections.max(open.stream().collect(Collectors.groupingBy(Accepted::from)).values(),
                    Comparator.comparingInt(List::size));
            end(most.getFirst(), new IOException("over " + limit + " connections are open"));
        }
    }

    private void serve(Accepted accepted) {
        var connection = accepted.connection();
        try {
            var secured = connection.secure(tls, Http2Connection.Side.SERVER,
                    accepted.from().getHostAddress());
            connection.run(secured, Http2Connection.Side.SERVER,
                    new IncomingCalls(connection.writer(), responders.apply(certificates(secured))));
        } catch (IOException | RuntimeException e) {
            // TLS can throw either at a stranger's bytes, and an uncaught one would end the daemon.
            LOG.debug("connection from {} ended: {}", accepted.from(),
                    connection.closedFor().map(IOException::toString).orElseGet(e::toString));
        } finally {
            end(accepted, new IOException("the connection has ended"));
        }
    }

    private static List<X509Certificate> certificates(Socket socket) throws IOException {
        return socket instanceof SSLSocket secure
                ? Arrays.stream(secure.getSession().getPeerCertificates()).map(X509Certificate.class::cast)
                        .toList()
                : List.of();
    }

    private void end(Accepted accepted, IOException why) {
        connections.remove(accepted);
        accepted.connection().close(why);
    }

    /** Waits for the accepting thread, which holds the port until it returns. */
    @Override
    public void close() throws IOException {
        socket.close();
        try {
            var _ = acceptor.join(CLOSE_LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
