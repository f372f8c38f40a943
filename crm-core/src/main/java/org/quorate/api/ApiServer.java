package org.quorate.api;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.quorate.api.callers.Callers;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.ApiSettings;
import org.quorate.api.http.ApiSocket;
import org.quorate.api.http.HangUps;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Patience;
import org.quorate.api.http.Reply;
import org.quorate.api.http.Response;
import org.quorate.api.http.Seats;
import org.quorate.api.http.ServerConnection;
import org.quorate.api.http.TcpPort;
import org.quorate.api.routes.Routes;
import org.quorate.membership.HostPort;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the control API (docs/reference/api.md) on a unix socket. Each connection gets a virtual thread,
 * while there are {@link Seats}.
 */
public final class ApiServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);

    /** The grace period for running calls when the server closes. */
    private static final Duration CLOSE_GRACE = Duration.ofSeconds(1);

    /** The pause after a failed accept, as with too many open files. */
    private static final Duration ACCEPT_AGAIN = Duration.ofMillis(100);

    private static final int LOOKS_FOR_IDLE = 4;

    private final ApiSettings settings;
    private final ServerSocketChannel listening;
    private final Callers callers;
    private final Routes routes;
    /** Agents call as root or as the daemon's user. No other user can take their seats. */
    private final Seats ofTrusted;
    private final Seats ofOthers;
    private final Set<ServerConnection> refused = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService idleWatch = Executors
            .newSingleThreadScheduledExecutor(Thread.ofVirtual().name("api-idle").factory());

    private ApiServer(ApiSettings settings, ServerSocketChannel listening, Routes routes) {
        this.settings = settings;
        this.listening = listening;
        this.routes = routes;
        callers = new Callers(settings.group());
        ofTrusted = new Seats(settings.connections());
        ofOthers = new Seats(settings.connections());
    }

    /**
     * Binds the socket and starts serving.
     *
     * @param group members of this system group may call, besides root and the daemon's own user
     * @throws IOException with a message for the operator, when the socket cannot be bound
     */
    public static ApiServer start(Path socket, String group, ClusterControl control) throws IOException {
        var settings = new ApiSettings(socket, group, ApiSettings.CONNECTIONS, ApiSettings.IDLE);
        return start(settings, control, InstantSource.system());
    }

    public static ApiServer start(ApiSettings settings, ClusterControl control, InstantSource clock)
            throws IOException {
        var listening = ApiSocket.bind(settings.socket(), settings.group());
        var server = new ApiServer(settings, listening, Routes.of(control, clock));
        Thread.ofVirtual().name("api-accept").start(server::accept);
        long every = Math.max(1, settings.idle().toMillis() / LOOKS_FOR_IDLE);
        var _ = server.idleWatch.scheduleAtFixedRate(server::closeIdle, every, every, TimeUnit.MILLISECONDS);
        return server;
    }

    private void accept() {
        while (listening.isOpen()) {
            try {
                serve(listening.accept());
            } catch (IOException e) {
                if (listening.isOpen()) {
                    LOG.warn("the API cannot accept a connection: {}", e.getMessage());
                    LockSupport.parkNanos(ACCEPT_AGAIN.toNanos());
                }
            }
        }
    }

    private void serve(SocketChannel channel) {
        var connection = new ServerConnection(Channels.newInputStream(channel), channel, channel);

        var caller = callers.of(channel);
        if (!callers.admits(caller)) {
            LOG.warn("refused a call of the API user={}", caller.user());
            refuse(connection, Reply.problem(Reply.FORBIDDEN, "", "user " + caller.user()
                    + " may not call this API; " + callers.allowed() + " may"));
            return;
        }
        var seats = caller.isTrusted() ? ofTrusted : ofOthers;
        if (!seats.admit(connection)) {
            refuse(connection, Reply.problem(Reply.UNAVAILABLE, "",
                    "too many calls are running (" + settings.connections() + "); try again"));
            return;
        }
        Thread.ofVirtual().name("api").start(() -> {
            try (connection) {
                connection.serve(new Seated(channel, connection, seats, caller, routes));
            } finally {
                seats.leave(connection);
            }
        });
    }

    /** Answers the calls of one admitted connection. */
    private record Seated(SocketChannel channel, ServerConnection connection, Seats seats, Callers.Peer peer,
            Routes routes) implements ServerConnection.Handler, Patience {

        @Override
        public Response answer(HttpRequest request) {
            var reply = routes.answer(peer::caller, request.with(this));
            seats.endWait(connection);
            return Response.of(reply);
        }

        @Override
        public boolean takesBodyWith(String token) {
            return true;
        }

        @Override
        public boolean hasHungUp() {
            return HangUps.onUnixSocket(channel);
        }

        @Override
        public boolean takesWaitingPlace() {
            return seats.beginWait(connection);
        }
    }

    private List<ServerConnection> open() {
        return Stream.concat(ofTrusted.all().stream(), ofOthers.all().stream()).toList();
    }

    /**
     * Keeps the connection open for a while. A client that is still writing would otherwise miss the reply.
     */
    private void refuse(ServerConnection connection, Reply reply) {
        connection.refuse(reply);
        if (refused.size() >= settings.connections()) {
            connection.close();
            return;
        }
        refused.add(connection);
        Thread.ofVirtual().name("api-refused").start(() -> {
            try (connection) {
                connection.awaitEnd();
            } finally {
                refused.remove(connection);
            }
        });
    }

    /** Offers the same calls, and the page, over TLS. */
    public TcpPort offer(HostPort address, TlsServer.Identity identity) throws IOException {
        return TlsServer.start(address, identity, routes);
    }

    private void closeIdle() {
        Stream.concat(open().stream(), refused.stream())
                .forEach(connection -> connection.closeIfIdle(settings.idle()));
    }

    /** Stops accepting connections, gives running calls a second to reply, then closes. */
    @Override
    public void close() {
        idleWatch.shutdownNow();
        if (listening.isOpen()) {
            ApiSocket.unbind(listening, settings.socket());
        }
        refused.forEach(ServerConnection::close);
        long until = System.nanoTime() + CLOSE_GRACE.toNanos();
        for (var connection : open()) {
            connection.endAfterReply(Duration.ofNanos(Math.max(0, until - System.nanoTime())));
        }
        open().forEach(ServerConnection::close);
    }
}
