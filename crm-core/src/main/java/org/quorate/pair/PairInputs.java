package org.quorate.pair;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.state.ClusterState;
import org.quorate.state.Voter;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Pairs;

/**
 * What a node knows at one moment.
 *
 * @param state the newest state that it has applied
 * @param atSetUp the voters from its settings
 * @param replicas the nodes in the replica lists of its log
 * @param attributes what its own checks say, which the log may lack
 */
public record PairInputs(ClusterState state, List<Voter> atSetUp, MembershipView view, boolean hasLease,
        Leadership leadership, Set<NodeName> replicas, SortedMap<String, String> attributes, Own own) {

    /**
     * What the node knows of itself, and the log may not.
     *
     * @param hasJoined whether it has applied its own join since its machine booted
     * @param isLeaving whether it was asked to shut down
     * @param isCurrent whether a {@link LoneStart} is needless: its log is no old copy, or its peer does not
     *     serve
     */
    public record Own(boolean hasJoined, boolean isLeaving, boolean isCurrent) {}

    /** Longer than any wait for a silent peer. */
    private static final Duration NEVER_HEARD = Duration.ofDays(365);

    Timings timings() {
        return Owners.timings(state.configuration());
    }

    /** For how long no majority has answered. A sole voter is its own majority, and misses its peer. */
    Duration silence(NodeName self) {
        return Pairs.peerLeftBehind(state, self)
                .map(peer -> view.heard().getOrDefault(peer, NEVER_HEARD))
                .orElse(view.contactAge());
    }
}
