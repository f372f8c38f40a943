package org.quorate.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.locks.LockSupport;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.model.Printable;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Serving;
import org.quorate.state.Work;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells load balancers whether a resource serves on this node, over HTTP and TCP ({@code roles} in
 * quorated.conf(5)). The server reads only the request path, changes nothing and reveals no other
 * information.
 */
public final class RoleServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RoleServer.class);
    private static final String PATH = "/role/";
    private static final String REPLICA = "/unpromoted";
    private static final String OK = "200 OK";
    private static final String NOT_FOUND = "404 Not Found";
    private static final String METHOD_NOT_ALLOWED = "405 Method Not Allowed";
    private static final String UNAVAILABLE = "503 Service Unavailable";
    /** One connection more replaces the oldest, so that half-sent requests keep no check out. */
    private static final int MOST_CONNECTIONS = 512;
    private static final int LONGEST_REQUEST = 8_192;
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(5);
    private static final Duration ACCEPT_AGAIN = Duration.ofMillis(100);

    private final ClusterControl control;
    private final ServerSocket listening;
    /** The oldest first. The set is its own lock. */
    private final SequencedSet<Socket> open = new LinkedHashSet<>();

    private record Answer(String status, String text) {}

    private RoleServer(ClusterControl control, ServerSocket listening) {
        this.control = control;
        this.listening = listening;
    }

    /**
     * Binds the address and starts serving.
     *
     * @throws IOException with a message for the operator, when the address cannot be bound
     */
    public static RoleServer start(HostPort address, ClusterControl control) throws IOException {
        var listening = new ServerSocket();
        try {
            listening.bind(new InetSocketAddress(address.host(), address.port()), MOST_CONNECTIONS);
        } catch (IOException | RuntimeException e) {
            listening.close();
            throw new IOException(
                    "the address of 'roles', " + address + ", cannot be listened on: " + e.getMessage(), e);
        }
        var server = new RoleServer(control, listening);
        Thread.ofVirtual().name("role-accept").start(server::accept);
        return server;
    }

    int port() {
        return listening.getLocalPort();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                var socket = listening.accept();
                synchronized (open) {
                    if (open.size() >= MOST_CONNECTIONS) {
                        open.removeFirst().close();
                    }
                    open.add(socket);
                }
                Thread.ofVirtual().name("role").start(() -> serve(socket));
            } catch (IOException e) {
                LOG.debug("no role query was accepted: {}", e.getMessage());
                LockSupport.parkNanos(ACCEPT_AGAIN.toNanos());
            }
        }
    }

    /** Answers one request. */
    private void serve(Socket socket) {
        try (socket) {
            var words = requestLine(socket).split(" ", -1);
            var answer = answer(words[0], words.length > 1 ? words[1] : "");
            var body = (answer.text() + "\n").getBytes(UTF_8);
            var reply = new ByteArrayOutputStream();
            reply.writeBytes(("HTTP/1.1 " + answer.status() + "\r\nContent-Type: text/plain; "
                    + "charset=utf-8\r\nContent-Length: " + body.length + "\r\nConnection: "
                    + "close\r\n\r\n").getBytes(UTF_8));
            reply.write(body, 0, words[0].equals("HEAD") ? 0 : body.length);
            reply.writeTo(socket.getOutputStream());
        } catch (IOException e) {
            LOG.debug("a role query ended: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("a role query failed", e);
        } finally {
            synchronized (open) {
                open.remove(socket);
            }
        }
    }

    /** Reads the headers too, because closing a socket with unread bytes resets the connection. */
    private static String requestLine(Socket socket) throws IOException {
        long deadline = System.nanoTime() + REQUEST_LIMIT.toNanos();
        var bytes = new byte[LONGEST_REQUEST];
        var head = "";
        while (!head.contains("\r\n\r\n") && !head.contains("\n\n")) {
            socket.setSoTimeout((int) Math.max(1, Duration.ofNanos(deadline - System.nanoTime()).toMillis()));
            int count = socket.getInputStream().read(bytes, head.length(), bytes.length - head.length());
            if (count <= 0) {
                throw new EOFException("the request is cut short or too long");
            }
            head = new String(bytes, 0, head.length() + count, ISO_8859_1);
        }
        return head.lines().findFirst().orElse("");
    }

    private Answer answer(String method, String target) {
        if (!List.of("GET", "HEAD", "OPTIONS").contains(method)) {
            return new Answer(METHOD_NOT_ALLOWED, "only GET, HEAD and OPTIONS are answered");
        }
        String path;
        try {
            path = URI.create(target).getPath();
        } catch (IllegalArgumentException e) {
            path = null;
        }
        return path == null || !path.startsWith(PATH)
                ? new Answer(NOT_FOUND, "ask for " + PATH + "RESOURCE")
                : asked(path.substring(PATH.length()));
    }

    private Answer asked(String what) {
        boolean isOfReplica = what.endsWith(REPLICA);
        var name = isOfReplica ? what.substring(0, what.length() - REPLICA.length()) : what;
        var state = control.state();
        var id = ResourceId.isKnown(name) ? new ResourceId(name) : null;
        if (id == null || state.configuration().resource(id).isEmpty()) {
            return new Answer(NOT_FOUND, "there is no resource '" + Printable.line(name) + "'");
        }
        var view = control.view();
        boolean serves = view.quorum().isQuorate()
                ? !isEnding(state, id, view.node()) && (isOfReplica
                        ? Serving.isReplicaOn(state, id, view.node())
                        : Serving.isOn(state, id, view.node()))
                : !isOfReplica
                        && control.alone().served().containsAll(state.configuration().primitivesOf(id));
        return new Answer(serves ? OK : UNAVAILABLE,
                name + (serves ? " serves on " : " does not serve on ") + view.node());
    }

    /** Whether a stop or demotion is pending or running there. */
    private static boolean isEnding(ClusterState state, ResourceId id, NodeName node) {
        var progress = state.progress();
        return state.configuration().primitivesOf(id).stream()
                .flatMap(one -> progress.transition().with(one).stream())
                .filter(action -> !progress.hasEnded(action))
                .anyMatch(action -> action.work() instanceof Work.Run run && run.node().equals(node)
                        && run.bringsDown());
    }

    @Override
    public void close() {
        try {
            listening.close();
        } catch (IOException e) {
            LOG.debug("the role port was not closed: {}", e.getMessage());
        }
    }
}
