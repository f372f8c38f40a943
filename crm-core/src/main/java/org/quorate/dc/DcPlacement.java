package org.quorate.dc;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.ownership.Claims;

/**
 * Chooses a node without services for the DC, so that the loss of a busy node does not also need an election.
 */
final class DcPlacement {

    private DcPlacement() {}

    /**
     * A member without at-most-one resources, if {@code self} has one. A data node is preferred to the
     * arbiter.
     */
    static Optional<NodeName> better(DcState state) {
        var cluster = state.cluster();
        var self = state.self();
        if (isFree(cluster, self)) {
            return Optional.empty();
        }
        return cluster.nodes().entrySet().stream()
                .filter(entry -> !entry.getKey().equals(self)
                        && entry.getValue().presence() == Presence.MEMBER)
                .filter(entry -> !state.transfers().barred().contains(entry.getKey()))
                .filter(entry -> isFree(cluster, entry.getKey()))
                .min(Comparator.<Map.Entry<NodeName, NodeStatus>, Kind>comparing(
                        entry -> entry.getValue().traits().kind()).thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey);
    }

    private static boolean isFree(ClusterState cluster, NodeName node) {
        return cluster.resources().entrySet().stream()
                .filter(entry -> Claims.isExclusive(cluster, entry.getKey()))
                .noneMatch(entry -> entry.getValue().owners().stream()
                        .anyMatch(owner -> owner.node().equals(node)));
    }

    /** When leadership may move: after an idle time, and not too soon after the last change of leader. */
    static Instant due(DcState state) {
        var quiet = state.cluster().progress().transition().computedAt().plus(Controller.QUIET);
        return quiet.isAfter(state.transfers().notBefore()) ? quiet : state.transfers().notBefore();
    }
}
