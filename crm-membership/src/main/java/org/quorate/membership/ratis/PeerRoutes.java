package org.quorate.membership.ratis;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.quorate.membership.HostPort;
import org.quorate.membership.Link;
import org.quorate.membership.grpc.CallRefused;
import org.quorate.membership.grpc.GrpcClient;

/** One connection to a peer on each link. A call takes the first that works. Thread-safe. */
final class PeerRoutes {

    private final HostPort first;
    private final Optional<SSLContext> tls;
    private final Supplier<List<Link>> links;
    /** By the number of the link. */
    private final List<TestedConnection> connections = new CopyOnWriteArrayList<>();
    /** Nothing is known of the links to a newcomer, so they are tried in turn. */
    private volatile int guess;
    private int inUse;
    private boolean isClosed;

    /** @param first the peer's address in Ratis' list. It stands for link 0, and gives the port of all */
    PeerRoutes(HostPort first, PeerTransport.Endpoint endpoint, Supplier<List<Link>> links) {
        this.first = first;
        this.tls = endpoint.tls();
        this.links = links;
        connections.add(new TestedConnection(route(endpoint.listen().host(), first.host()), tls));
    }

    private GrpcClient.Route route(String from, String to) {
        return new GrpcClient.Route(from, new HostPort(to, first.port()), first.host());
    }

    CompletableFuture<byte[]> call(RaftMethod method, byte[] request) {
        var known = links.get();
        var connection = choose(known);
        var reply = connection.call(method, request);
        if (known.size() > 1) {
            var _ = reply.whenComplete((_, failure) -> {
                if (failure != null && !(failure instanceof CallRefused)) {
                    guess = connections.indexOf(connection) + 1;
                }
            });
        }
        return reply;
    }

    CompletableFuture<byte[]> give(byte[] command) {
        return choose(links.get()).give(command);
    }

    /** Calls that wait on a link which has failed are ended, so that their callers repeat them at once. */
    private synchronized TestedConnection choose(List<Link> known) {
        follow(known);
        int best = 0;
        for (int link = 1; link < known.size(); link++) {
            if (merit(known.get(link)) > merit(known.get(best))) {
                best = link;
            }
        }
        if (known.size() > 1 && merit(known.get(best)) == 0) {
            best = guess % known.size();
        }
        if (best != inUse && inUse < known.size()) {
            var left = connections.get(inUse);
            if (!known.get(inUse).isHeard()) {
                left.disconnect();
            } else if (!left.isPrompt()) {
                left.disconnectUnlessBusy();
            }
        }
        inUse = best;
        return connections.get(best);
    }

    /** An answer over TCP proves more than the heartbeats, but they notice a failure sooner. */
    private int merit(Link link) {
        return (connections.get(link.number()).isPrompt() ? 2 : 0) + (link.isHeard() ? 1 : 0);
    }

    private void follow(List<Link> known) {
        for (int link = 1; link < known.size(); link++) {
            var route = route(known.get(link).from().host(), known.get(link).to().host());
            if (link == connections.size()) {
                connections.add(new TestedConnection(route, tls));
            } else if (!connections.get(link).route().equals(route)) {
                connections.set(link, new TestedConnection(route, tls)).close();
            }
        }
        while (!known.isEmpty() && connections.size() > known.size()) {
            connections.removeLast().close();
        }
        if (isClosed) {
            close();
        }
    }

    /** Tests the connections, unless the peer answers no heartbeat at all. */
    void tick() {
        var known = links.get();
        boolean isHeard = known.stream().anyMatch(Link::isHeard);
        var _ = choose(known);
        for (var connection : connections) {
            if (isHeard) {
                connection.tick();
            } else {
                connection.forget();
            }
        }
    }

    Link.Passage passage(int link) {
        var all = List.copyOf(connections);
        return link < all.size() ? all.get(link).passage() : Link.Passage.UNKNOWN;
    }

    void disconnect() {
        connections.forEach(TestedConnection::disconnect);
    }

    synchronized void close() {
        isClosed = true;
        connections.forEach(TestedConnection::close);
    }
}
