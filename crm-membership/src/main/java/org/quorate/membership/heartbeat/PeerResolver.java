package org.quorate.membership.heartbeat;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;

/** Resolves the peers' host names in the background, so that the heartbeat thread never waits for DNS. */
final class PeerResolver {

    static final Duration LOOK_UP_AGAIN = Duration.ofSeconds(5);

    private final AddressBook addresses = new AddressBook();
    private final AtomicReference<@Nullable NewPeers> newPeers = new AtomicReference<>();
    private final AtomicLong peersOrder = new AtomicLong();
    private final Runnable wakeUp;
    private volatile boolean closing;

    /** The result of a request. The latest request wins, whichever lookup finishes first. */
    private record NewPeers(long order, SortedMap<NodeName, List<InetSocketAddress>> places) {}

    /** @param wakeUp called when {@link #take} has a result */
    PeerResolver(Runnable wakeUp) {
        this.wakeUp = wakeUp;
    }

    /** The peers whose addresses are known without a lookup. */
    SortedMap<NodeName, List<InetSocketAddress>> cached(SortedMap<NodeName, List<HostPort>> peers) {
        return addresses.cached(peers);
    }

    /** Returns at once. Names are looked up again every {@link #LOOK_UP_AGAIN} until the next call. */
    void resolve(SortedMap<NodeName, List<HostPort>> peers) {
        long order = peersOrder.incrementAndGet();
        Thread.ofVirtual().name("heartbeat-peers").start(() -> {
            offer(new NewPeers(order, addresses.cached(peers)));
            var places = addresses.found(peers);
            offer(new NewPeers(order, places));
            while (haveNames(peers) && order == peersOrder.get() && !closing) {
                LockSupport.parkNanos(LOOK_UP_AGAIN.toNanos());
                var found = addresses.found(peers);
                if (!found.equals(places) && order == peersOrder.get()) {
                    offer(new NewPeers(order, found));
                }
                places = found;
            }
        });
    }

    static boolean haveNames(SortedMap<NodeName, List<HostPort>> peers) {
        return peers.values().stream().anyMatch(PeerResolver::hasName);
    }

    static boolean hasName(List<HostPort> addresses) {
        return addresses.stream().anyMatch(address -> AddressBook.literal(address.host()).isEmpty());
    }

    private void offer(NewPeers peers) {
        newPeers.accumulateAndGet(peers,
                (before, now) -> before != null && now != null && before.order() > now.order()
                        ? before
                        : now);
        wakeUp.run();
    }

    /** Removes and returns the newest result, if there is one. */
    Optional<SortedMap<NodeName, List<InetSocketAddress>>> take() {
        return Optional.ofNullable(newPeers.getAndSet(null)).map(NewPeers::places);
    }

    /** Ends the retries. */
    void close() {
        closing = true;
    }
}
