package org.quorate.policy.placement;

import java.util.Map;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Weight;

/** Checks whether nodes can run resources. */
final class AvailableNodes {

    private AvailableNodes() {}

    /** Whether the node can run resources at all. */
    static boolean isUsable(Node node) {
        return node.is(Node.Flag.ONLINE) && !node.is(Node.Flag.SHUTDOWN) && !node.is(Node.Flag.UNCLEAN)
                && !node.is(Node.Flag.STANDBY) && !node.is(Node.Flag.STANDBY_BY_FAILURE)
                && !node.is(Node.Flag.MAINTENANCE);
    }

    /** Whether a resource with that weight can run on the node. */
    static boolean isOpen(Weight weight) {
        return weight.score().value() >= 0 && isUsable(weight.node());
    }

    static boolean isAnyOpen(Map<Node, Weight> weights) {
        return weights.values().stream().anyMatch(AvailableNodes::isOpen);
    }

    /** Whether the node is usable and, for a guest node, its container will run. */
    static boolean isUsableWithGuest(Node node) {
        var container = node.kind() == Node.Kind.GUEST
                ? node.connection().flatMap(ScheduledResource::container)
                : null;
        return isUsable(node)
                && (container == null || container.isEmpty()
                        || !ResourceLocator.next(container.get()).isEmpty());
    }
}
