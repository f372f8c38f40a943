package org.quorate.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executors;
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
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int UNAVAILABLE = 503;
    private static final int WAITING_CONNECTIONS = 128;
    /** The system properties that limit the JDK's HTTP server. It reads them only once. */
    private static final List<String> LIMITS = List.of("jdk.httpserver.maxConnections=512",
            "sun.net.httpserver.maxReqTime=5", "sun.net.httpserver.idleInterval=30");

    private final ClusterControl control;
    private final HttpServer server;

    private RoleServer(ClusterControl control, HttpServer server) {
        this.control = control;
        this.server = server;
    }

    /**
     * Binds the address and starts serving.
     *
     * @throws IOException with a message for the operator, when the address cannot be bound
     */
    public static RoleServer start(HostPort address, ClusterControl control) throws IOException {
        for (var limit : LIMITS) {
            var words = limit.split("=", 2);
            System.setProperty(words[0], System.getProperty(words[0], words[1]));
        }
        HttpServer http;
        try {
            http = HttpServer.create(new InetSocketAddress(address.host(), address.port()),
                    WAITING_CONNECTIONS);
        } catch (IOException | RuntimeException e) {
            throw new IOException("the address of 'roles', " + address + ", cannot be listened on: "
                    + e.getMessage(), e);
        }
        var server = new RoleServer(control, http);
        http.setExecutor(Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("role").factory()));
        http.createContext("/", server::answer);
        http.start();
        return server;
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var method = exchange.getRequestMethod();
            var path = exchange.getRequestURI().getPath();
            if (!List.of("GET", "HEAD", "OPTIONS").contains(method)) {
                reply(exchange, METHOD_NOT_ALLOWED, "only GET, HEAD and OPTIONS are answered");
            } else if (path == null || !path.startsWith(PATH)) {
                reply(exchange, NOT_FOUND, "ask for " + PATH + "RESOURCE");
            } else {
                asked(exchange, path.substring(PATH.length()));
            }
        } catch (RuntimeException e) {
            LOG.error("a role query failed", e);
        }
    }

    private void asked(HttpExchange exchange, String what) throws IOException {
        boolean isOfReplica = what.endsWith(REPLICA);
        var name = isOfReplica ? what.substring(0, what.length() - REPLICA.length()) : what;
        var state = control.state();
        var id = ResourceId.isKnown(name) ? new ResourceId(name) : null;
        if (id == null || state.configuration().resource(id).isEmpty()) {
            reply(exchange, NOT_FOUND, "there is no resource '" + Printable.line(name) + "'");
            return;
        }
        var view = control.view();
        boolean serves = view.quorum().isQuorate() && !view.quorum().leaseRemaining().isZero()
                && !isEnding(state, id, view.node())
                && (isOfReplica
                        ? Serving.isReplicaOn(state, id, view.node())
                        : Serving.isOn(state, id, view.node()));
        reply(exchange, serves ? OK : UNAVAILABLE,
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

    private static void reply(HttpExchange exchange, int status, String text) throws IOException {
        var body = (text + "\n").getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
