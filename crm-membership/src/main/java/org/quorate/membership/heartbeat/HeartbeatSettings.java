package org.quorate.membership.heartbeat;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;

/**
 * The heartbeat settings of one node.
 *
 * @param peers the heartbeat addresses of every voter, including this node; one per link
 * @param listen the local addresses to bind to, in link order
 * @param clusterKey at least 16 bytes
 */
@SuppressWarnings("ArrayRecordComponent") // a key, never compared
public record HeartbeatSettings(NodeName self, UUID cluster, SortedMap<NodeName, List<HostPort>> peers,
        List<HostPort> listen, byte[] clusterKey, Timings timings) {

    public HeartbeatSettings {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        listen = List.copyOf(listen);
    }

    /** Binds to this node's addresses in {@code peers}. */
    public HeartbeatSettings(NodeName self, UUID cluster, SortedMap<NodeName, List<HostPort>> peers,
            byte[] clusterKey, Timings timings) {
        this(self, cluster, peers, peers.getOrDefault(self, List.of()), clusterKey, timings);
    }

    List<HostPort> own() {
        return peers.getOrDefault(self, List.of());
    }
}
