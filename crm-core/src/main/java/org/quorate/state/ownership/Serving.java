package org.quorate.state.ownership;

import java.util.List;
import java.util.function.BiPredicate;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;

/** Checks whether a resource serves on a node: all its primitives run there, promoted if it is promotable. */
public final class Serving {

    private Serving() {}

    public static boolean isOn(ClusterState state, ResourceId resource, NodeName node) {
        return isActive(state, resource, node, (instance, role) -> role == Role.PROMOTED
                || !Claims.isOwnedWherePromoted(state, instance));
    }

    /** Whether all its primitives run unpromoted on the node. */
    public static boolean isReplicaOn(ClusterState state, ResourceId resource, NodeName node) {
        return isActive(state, resource, node, (_, role) -> role == Role.UNPROMOTED);
    }

    private static boolean isActive(ClusterState state, ResourceId resource, NodeName node,
            BiPredicate<ResourceId, Role> looksLikeAddress) {
        return state.configuration().primitivesOf(resource).stream().allMatch(one -> part(state, one).stream()
                .anyMatch(instance -> state.resource(instance).on(node)
                        .activity() instanceof Activity.Active(var role)
                        && looksLikeAddress.test(instance, role)));
    }

    /** In a globally unique clone with one promotion, any instance counts. */
    private static List<ResourceId> part(ClusterState state, ResourceId one) {
        return Claims.hasExclusivePromotion(state, one)
                ? state.configuration().primitivesOf(one.resource())
                : List.of(one);
    }
}
