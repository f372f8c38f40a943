package org.quorate.membership.heartbeat;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.quorate.membership.NodeName;

/** The addresses and sessions of the other nodes. Only the heartbeat thread uses this. */
final class Peers {

    /** One other node: its address on each link, its session, its boots and its clock. */
    record Peer(NodeName name, List<InetSocketAddress> addresses, ReplayGuard session, BootWatch boots,
            ClockSkew skew) {}

    private final NodeName self;
    private final int links;
    private final Supplier<ReplayGuard> newSession;
    private SortedMap<NodeName, Peer> peers = new TreeMap<>();

    Peers(NodeName self, int links, Supplier<ReplayGuard> newSession) {
        this.self = self;
        this.links = links;
        this.newSession = newSession;
    }

    /** Replaces the peers. A peer with the same first address keeps its session. */
    void replaceAll(SortedMap<NodeName, List<InetSocketAddress>> places) {
        var changed = new TreeMap<NodeName, Peer>();
        places.forEach((name, addresses) -> {
            var known = peers.get(name);
            var shared = addresses.subList(0, Math.min(links, addresses.size()));
            if (known != null && known.addresses().getFirst().equals(shared.getFirst())) {
                changed.put(name, new Peer(name, shared, known.session(), known.boots(), known.skew()));
            } else if (!name.equals(self)) {
                changed.put(name, new Peer(name, shared, newSession.get(), new BootWatch(), new ClockSkew()));
            }
        });
        peers = changed;
    }

    Collection<Peer> all() {
        return peers.values();
    }

    Optional<Peer> named(NodeName name) {
        return Optional.ofNullable(peers.get(name));
    }

    /** Describes an address for a message, with the node that is configured there. */
    String nameOf(InetSocketAddress address) {
        return peers.values().stream().filter(peer -> peer.addresses().contains(address))
                .map(peer -> "node " + peer.name() + " (" + text(address) + ")").findFirst()
                .orElse(text(address));
    }

    static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
