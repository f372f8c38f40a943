package org.quorate.membership.heartbeat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;
import org.quorate.membership.BootClock;
import org.quorate.membership.HostPort;
import org.quorate.membership.KnownLinks;
import org.quorate.membership.Link;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.lease.Message;

/**
 * Knows when each peer last answered on each link. Only answers count, because they come back on the link of
 * their request, and so prove both directions. The heartbeat thread writes, and any thread reads.
 */
public final class LinkBook implements KnownLinks {

    private static final long NEVER = Long.MIN_VALUE;

    private final HeartbeatSettings settings;
    private final BootClock clock;
    private final Supplier<Timings> timings;
    private volatile SortedMap<NodeName, Entry> peers = new TreeMap<>();

    private record Entry(List<HostPort> addresses, AtomicLongArray answeredAt) {}

    LinkBook(HeartbeatSettings settings, BootClock clock, Supplier<Timings> timings) {
        this.settings = settings;
        this.clock = clock;
        this.timings = timings;
    }

    /** A link with an unchanged address keeps what is known of it. */
    void setPeers(SortedMap<NodeName, List<InetSocketAddress>> places) {
        var changed = new TreeMap<NodeName, Entry>();
        places.forEach((name, resolved) -> {
            if (!name.equals(settings.self())) {
                changed.put(name, entry(name, resolved.stream().limit(settings.listen().size())
                        .map(at -> new HostPort(at.getAddress().getHostAddress(), at.getPort())).toList()));
            }
        });
        peers = changed;
    }

    private Entry entry(NodeName name, List<HostPort> addresses) {
        var known = peers.get(name);
        var times = new long[addresses.size()];
        Arrays.setAll(times, link -> known != null && known.addresses().indexOf(addresses.get(link)) == link
                ? known.answeredAt().get(link)
                : NEVER);
        return new Entry(addresses, new AtomicLongArray(times));
    }

    void heard(NodeName from, Message message, int link, long now) {
        var known = peers.get(from);
        if (known != null && message instanceof Message.Reply && link < known.addresses().size()) {
            known.answeredAt().set(link, now);
        }
    }

    @Override
    public List<String> ownHosts() {
        return settings.listen().stream().map(HostPort::host).toList();
    }

    public Set<NodeName> peers() {
        return Collections.unmodifiableSet(peers.keySet());
    }

    @Override
    public List<Link> to(NodeName peer) {
        var known = peers.get(peer);
        var links = new ArrayList<Link>();
        long oldest = clock.nanos() - timings.get().failureDetection().toNanos();
        for (int link = 0; known != null && link < known.addresses().size(); link++) {
            links.add(new Link(peer, link, settings.listen().get(link), known.addresses().get(link),
                    known.answeredAt().get(link) >= oldest ? Link.Passage.PASSES : Link.Passage.FAILS,
                    Link.Passage.UNKNOWN));
        }
        return links;
    }
}
