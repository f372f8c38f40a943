package org.quorate.state.ownership;

import java.util.ArrayList;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.NvSet;
import org.quorate.model.ResourceId;
import org.quorate.model.options.UnfencedPair;
import org.quorate.rules.Observers;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;

/** What a node serves without a majority, on a private copy of the state (docs/design/pair.md). */
public final class Stopgaps {

    private Stopgaps() {}

    /** Whether the cluster has two data nodes, and something to serve or to observe without a majority. */
    public static boolean areWanted(ClusterState state) {
        var configuration = state.configuration();
        return FeatureLevel.allowsActions(state) && dataNodes(state).size() == 2
                && (!Observers.of(configuration).isEmpty()
                        || configuration.primitives().stream()
                                .anyMatch(one -> isAtLeastOne(configuration, one.id())));
    }

    /** Whether each of two data nodes takes everything over from a silent peer. */
    public static boolean isUnfenced(ClusterState state) {
        return UnfencedPair.isConfirmed(state.configuration()) && dataNodes(state).size() == 2;
    }

    /** The nodes that run resources and vote, or are about to. */
    public static SortedSet<NodeName> dataNodes(ClusterState state) {
        var names = new TreeSet<NodeName>();
        state.nodes().forEach((name, status) -> {
            if (status.traits().kind() == NodeStatus.Kind.NODE
                    && (state.voters().allow(name) || state.voters().awaited(name).isPresent())) {
                names.add(name);
            }
        });
        return names;
    }

    /** Whether the resource has an owner, and the operator has allowed it to have two. */
    public static boolean isAtLeastOne(Configuration configuration, ResourceId id) {
        return Claim.of(configuration, id) != Claim.NOTHING && isShared(configuration, id);
    }

    private static boolean isShared(Configuration configuration, ResourceId id) {
        return !needsMajority(configuration, id)
                && configuration.primitive(id).filter(primitive -> !primitive.isFenceDevice()).isPresent();
    }

    /** Whether it is at-most-one also while the nodes are apart. In an unfenced pair it must say so. */
    public static boolean needsMajority(Configuration configuration, ResourceId id) {
        return MetaAttributes.exclusivity(configuration, id) == Exclusivity.AT_MOST_ONE
                && (!UnfencedPair.isConfirmed(configuration)
                        || MetaAttributes.unconditional(configuration, id, "exclusivity").isPresent());
    }

    /** The state for a private copy. What needs no majority is at-least-one there, and asks no voter. */
    public static ClusterState apart(ClusterState state) {
        var configuration = state.configuration();
        if (!UnfencedPair.isConfirmed(configuration)) {
            return state;
        }
        var defaults = new ArrayList<>(configuration.rscDefaults());
        defaults.add(NvSet.of(Map.of("exclusivity", "at-least-one")));
        return state.withCib(state.cib().supposing(configuration.withRscDefaults(defaults)));
    }

    /**
     * The resources that the node may start and stop by itself: at-least-one resources and plain clones,
     * unless they must run with an at-most-one resource that this node does not run.
     */
    public static SortedSet<ResourceId> served(ClusterState state, NodeName self) {
        var configuration = state.configuration();
        var families = new Families(configuration);
        var served = new TreeSet<ResourceId>();
        for (var primitive : configuration.instances()) {
            if (isShared(configuration, primitive.id()) && families.of(primitive.id()).stream()
                    .allMatch(member -> !needsMajority(configuration, member)
                            || Serving.isOn(state, member, self))) {
                served.add(primitive.id());
            }
        }
        return served;
    }
}
