package org.quorate.membership.ratis;

import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.setup.VoterMarker;

/**
 * The log settings of one node.
 *
 * @param peers the log address of every voter at set-up, including this node
 * @param listen the local address to bind to
 * @param dataFolder holds voter.json, and the log in its sub-folder raft
 * @param timings provides Raft's own, longer timeouts
 */
public record LogSettings(NodeName self, SortedMap<NodeName, HostPort> peers, HostPort listen,
        Path dataFolder, Timings timings) {

    public LogSettings {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        if (!peers.containsKey(self)) {
            throw new IllegalArgumentException("this node, " + self + ", is not among the voters");
        }
    }

    /** Binds to this node's address in {@code peers}. */
    public LogSettings(NodeName self, SortedMap<NodeName, HostPort> peers, Path dataFolder, Timings timings) {
        this(self, peers, peers.getOrDefault(self, new HostPort("localhost", 0)), dataFolder, timings);
    }

    HostPort own() {
        return peers.getOrDefault(self, new HostPort("localhost", 0));
    }

    /** The folder of a voter's segments and snapshots. */
    Path groupFolder(VoterMarker marker) {
        return raftFolder().resolve(marker.cluster().toString());
    }

    Path raftFolder() {
        return dataFolder.resolve("raft");
    }
}
