package org.quorate.daemon.connections;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.ResourceId;

/** The connections of the addresses that this node has, read as seldom as will do. Not thread-safe. */
final class ConnectionLists {

    static final Duration INTERVAL = Duration.ofSeconds(1);
    /** Large tables are read less often, so that it takes at most one part in so many of a processor. */
    private static final int SHARE = 20;

    private final TcpTables tables;
    private final LongSupplier nanos;
    private Map<ResourceId, InetAddress> held = Map.of();
    private Map<ResourceId, List<String>> lists = Map.of();
    private String revision = "";
    private long dueAt;

    ConnectionLists(TcpTables tables, LongSupplier nanos) {
        this.tables = tables;
        this.nanos = nanos;
    }

    /**
     * The lists of these addresses, and the last list of each one that has gone since the previous call. The
     * sockets outlive their address, so that list is exact. But a server that has stopped meanwhile has
     * closed them without reaching its clients, so the list also keeps its earlier lines.
     */
    Map<ResourceId, List<String>> update(Map<ResourceId, InetAddress> nowHeld) throws IOException {
        long began = nanos.getAsLong();
        boolean areSame = nowHeld.equals(held);
        if (areSame && (held.isEmpty() || began - dueAt < 0)) {
            return lists;
        }
        var newest = tables.revision();
        if (areSame && newest.equals(revision)) {
            return lists;
        }
        var all = new HashMap<>(held);
        all.putAll(nowHeld);
        var found = tables.connections(all.values());
        var told = new HashMap<ResourceId, List<String>>();
        all.forEach((id, address) -> {
            var earlier = nowHeld.containsKey(id) ? List.<String>of() : lists.getOrDefault(id, List.of());
            told.put(id, Stream.concat(Stream.ofNullable(found.get(address)).flatMap(lines -> lines.stream()),
                    earlier.stream()).distinct().limit(TcpTables.MOST).toList());
        });
        held = Map.copyOf(nowHeld);
        lists = held.keySet().stream()
                .collect(Collectors.toUnmodifiableMap(id -> id, id -> told.getOrDefault(id, List.of())));
        revision = newest;
        dueAt = began + Math.max(INTERVAL.toNanos(), SHARE * (nanos.getAsLong() - began));
        return Map.copyOf(told);
    }
}
