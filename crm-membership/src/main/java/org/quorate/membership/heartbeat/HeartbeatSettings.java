package org.quorate.membership.heartbeat;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.quorate.membership.BootTag;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.keys.HeartbeatKeys;

/**
 * The heartbeat settings of one node.
 *
 * @param peers the heartbeat addresses of every voter, including this node; one per link
 * @param listen the local addresses to bind to, in link order
 */
public record HeartbeatSettings(NodeName self, UUID cluster, SortedMap<NodeName, List<HostPort>> peers,
        List<HostPort> listen, HeartbeatKeys keys, Timings timings, BootTag boot) {

    public HeartbeatSettings {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        listen = List.copyOf(listen);
    }

    /** Binds to this node's addresses in {@code peers}, and tells no boot. */
    public HeartbeatSettings(NodeName self, UUID cluster, SortedMap<NodeName, List<HostPort>> peers,
            HeartbeatKeys keys, Timings timings) {
        this(self, cluster, peers, peers.getOrDefault(self, List.of()), keys, timings, BootTag.UNKNOWN);
    }

    List<HostPort> own() {
        return peers.getOrDefault(self, List.of());
    }
}
