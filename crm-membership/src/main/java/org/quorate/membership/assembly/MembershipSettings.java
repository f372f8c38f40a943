package org.quorate.membership.assembly;

import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.keys.HeldKeys;
import org.quorate.membership.keys.NodeKeys;
import org.quorate.membership.setup.Security;

/**
 * The membership settings of one node. The cluster id and the node's voter identity are in
 * {@code dataFolder/voter.json}, which is written at set-up.
 *
 * @param peers every voter at set-up, including this node
 * @param dataFolder holds voter.json and the log; must exist, because a node never starts from an empty
 *     folder
 * @param timings fixes Raft's timeouts for this run; the other timings follow the replicated state once it is
 *     known
 */
public record MembershipSettings(NodeName self, SortedMap<NodeName, PeerSettings> peers, Path dataFolder,
        Security security, Timings timings) {

    public static final int MOST_VOTERS = 7;

    public MembershipSettings {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        var own = peers.get(self);
        if (own == null) {
            throw new IllegalArgumentException(
                    "this node, " + self + ", is not among the peers " + peers.keySet());
        }
        if (peers.size() > MOST_VOTERS) {
            throw new IllegalArgumentException("more than " + MOST_VOTERS + " voters: " + peers.keySet());
        }
        for (var peer : peers.entrySet()) {
            if (peer.getValue().links().size() != own.links().size()) {
                throw new IllegalArgumentException("node " + peer.getKey() + " has "
                        + peer.getValue().links().size() + " links, this node has " + own.links().size());
            }
        }
    }

    public PeerSettings own() {
        var own = peers.get(self);
        if (own == null) {
            throw new IllegalStateException("this node is not among the peers");
        }
        return own;
    }

    /** Reads this node's keys. {@code cluster} distinguishes clusters that run without security. */
    public NodeKeys keys(String cluster) throws LogStartFailed {
        var part = own().role() == MemberRole.ARBITER ? HeldKeys.Part.ARBITER : HeldKeys.Part.NODE;
        return NodeKeys.open(security, new HeldKeys.Bearer(self, part), cluster, dataFolder);
    }
}
