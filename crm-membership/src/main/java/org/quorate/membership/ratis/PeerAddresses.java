package org.quorate.membership.ratis;

import java.util.Collection;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.VoterMarker;

/**
 * Maps log addresses to nodes. Uses the log's configuration, or the settings until that exists. Thread-safe.
 */
final class PeerAddresses {

    private final Map<NodeName, HostPort> atSetUp;
    private volatile Supplier<Collection<RaftPeer>> known = java.util.List::of;

    PeerAddresses(Map<NodeName, HostPort> atSetUp) {
        this.atSetUp = atSetUp;
    }

    /** Switches to the peers of the started log. */
    void knownBy(Supplier<Collection<RaftPeer>> log) {
        known = log;
    }

    /**
     * The nodes at an address; empty if unknown. A joining voter is not among the log's peers until it has
     * caught up, and it may reuse another voter's address.
     */
    SortedSet<NodeName> at(HostPort address) {
        var there = new TreeSet<NodeName>();
        var peers = known.get();
        for (var peer : peers) {
            if (HostPort.parse(peer.getAddress()).equals(address)) {
                there.add(VoterMarker.nodeOf(peer.getId().toString()));
            }
        }
        if (peers.isEmpty()) {
            atSetUp.forEach((node, place) -> {
                if (place.equals(address)) {
                    there.add(node);
                }
            });
        }
        return there;
    }
}
