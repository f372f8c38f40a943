package org.quorate.membership.heartbeat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.priority.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves host names. The name server may be down just when the cluster is needed most. Lookups therefore
 * have a short timeout, and a host keeps its last address until a lookup returns another. Thread-safe.
 */
public final class AddressBook {

    /** The timeout of one lookup. The system resolver would wait half a minute for a silent server. */
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(AddressBook.class);

    /** The system resolver. It may block for a long time. */
    interface Lookup {

        InetAddress address(String host) throws UnknownHostException;
    }

    private final Lookup lookup;
    private final Duration limit;
    private final Map<String, InetAddress> known = new ConcurrentHashMap<>();
    private final Set<String> missing = ConcurrentHashMap.newKeySet();

    public AddressBook() {
        this(InetAddress::getByName, LIMIT);
    }

    AddressBook(Lookup lookup, Duration limit) {
        this.lookup = lookup;
        this.limit = limit;
    }

    /** Returns a literal or cached address, without a lookup. */
    private Optional<InetAddress> cached(String host) {
        return literal(host).or(() -> Optional.ofNullable(known.get(host)));
    }

    static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Looks a host up within the timeout, and falls back to its last address. Empty if it never resolved. */
    private Optional<InetAddress> find(String host) {
        var cached = cached(host);
        if (cached.isPresent() && !known.containsKey(host)) {
            return cached;
        }
        var found = new CompletableFuture<InetAddress>();
        // Use a platform thread: the lookup cannot be interrupted and would block virtual threads.
        Threads.start(Thread.ofPlatform().daemon().name("look-up"), () -> {
            try {
                found.complete(lookup.address(host));
            } catch (UnknownHostException e) {
                found.completeExceptionally(e);
            }
        });
        var address = found.completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> null).join();
        if (address == null) {
            if (missing.add(host)) {
                LOG.warn("cannot resolve host {}{}; will retry", host,
                        cached.map(old -> ", using its last address " + old.getHostAddress()).orElse(""));
            }
            return cached;
        }
        missing.remove(host);
        known.put(host, address);
        return Optional.of(address);
    }

    /** The address to bind to: this node's own, or the wildcard address if that does not resolve. */
    public HostPort listen(HostPort own, boolean isVersion6) {
        return new HostPort(
                find(own.host()).map(InetAddress::getHostAddress).orElse(isVersion6 ? "::" : "0.0.0.0"),
                own.port());
    }

    /** Whether this machine has that IP address now. */
    public static boolean isOwn(String host) {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.bind(new InetSocketAddress(host, 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The peers whose addresses are all literal or cached. */
    SortedMap<NodeName, List<InetSocketAddress>> cached(SortedMap<NodeName, List<HostPort>> peers) {
        return places(peers, this::cached);
    }

    /** The peers whose addresses resolve now or resolved earlier. */
    SortedMap<NodeName, List<InetSocketAddress>> found(SortedMap<NodeName, List<HostPort>> peers) {
        return places(peers, this::find);
    }

    private static SortedMap<NodeName, List<InetSocketAddress>> places(
            SortedMap<NodeName, List<HostPort>> peers,
            java.util.function.Function<String, Optional<InetAddress>> find) {
        var places = new TreeMap<NodeName, List<InetSocketAddress>>();
        peers.forEach((name, addresses) -> {
            var found = new ArrayList<InetSocketAddress>();
            for (var address : addresses) {
                find.apply(address.host()).map(at -> new InetSocketAddress(at, address.port()))
                        .ifPresent(found::add);
            }
            if (found.size() == addresses.size()) {
                places.put(name, List.copyOf(found));
            }
        });
        return places;
    }
}
