package org.quorate.state;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.FirstLevel;
import org.quorate.model.Instances;
import org.quorate.model.SealedValues;

/**
 * What all versions in a cluster understand: the least of what its nodes say when they join. What needs more
 * is refused until the last node has been upgraded, so that no two nodes read one entry of the log two ways;
 * and a node that understands less than what is in use does not become a member.
 */
public final class FeatureLevel {

    /** Primitives and groups. */
    public static final int PRIMITIVES = 1;
    /** Clones, promotion, notifications, and all that a configuration can say of them. */
    public static final int CLONES = 2;
    /** Values that only the nodes of the cluster can read. */
    public static final int SEALED = 3;
    /** Several results in one entry of the log. */
    public static final int RESULTS_TOGETHER = 4;
    /** Instances of clones that are told apart, and of which one is promoted. */
    public static final int PROMOTED_INSTANCES = 5;
    /** Shutdown locks, data positions that outlive an incarnation, and inquiries of nodes. */
    public static final int LOCKS_AND_INQUIRIES = 6;
    /** What this version understands. */
    public static final int NEWEST = LOCKS_AND_INQUIRIES;

    private FeatureLevel() {}

    /**
     * The level at which the cluster works. Nodes that are away count too, as long as they may come back:
     * they will read what was written meanwhile.
     */
    public static int of(ClusterState state) {
        return counting(state).values().stream().mapToInt(node -> node.traits().featureLevel()).min()
                .orElse(NEWEST);
    }

    private static SortedMap<NodeName, NodeStatus> counting(ClusterState state) {
        var counting = new TreeMap<>(state.nodes());
        counting.entrySet()
                .removeIf(node -> !node.getValue().isMember() && !state.voters().allow(node.getKey()));
        return counting;
    }

    /** The nodes that understand less than that. */
    public static List<NodeName> below(ClusterState state, int level) {
        return counting(state).entrySet().stream()
                .filter(node -> node.getValue().traits().featureLevel() < level)
                .map(node -> node.getKey()).toList();
    }

    /** What a configuration asks of every node. */
    public static int neededFor(Configuration configuration) {
        if (Instances.areAnyPromoted(configuration)) {
            return PROMOTED_INSTANCES;
        }
        return SealedValues.of(configuration).isEmpty()
                ? FirstLevel.isEnoughFor(configuration) ? PRIMITIVES : CLONES
                : SEALED;
    }
}
