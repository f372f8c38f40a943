package org.quorate.policy.placement;

import java.util.List;
import java.util.Optional;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;

/** Finds the instance of a clone, or the container of a bundle, that goes with another resource's node. */
final class CompatibleInstances {

    private final NodeOrder order;

    CompatibleInstances(NodeOrder order) {
        this.order = order;
    }

    /**
     * The instance on the resource's node. For an unassigned resource, the one on its best node that has an
     * instance.
     */
    Optional<ScheduledResource> find(ScheduledResource resource, ScheduledResource instances) {
        var node = ResourceLocator.nextNode(resource);
        if (node.isPresent()) {
            return on(seen(node.get(), instances), instances);
        }
        return order.sorted(resource.allowed().values(), Optional.empty()).stream()
                .map(weight -> on(seen(weight.node(), instances), instances)).flatMap(Optional::stream)
                .findFirst();
    }

    /** For a bundle, a resource in another container counts as being on that container's host. */
    private static Node seen(Node node, ScheduledResource instances) {
        return instances instanceof Bundle ? ResourceLocator.host(node).orElse(node) : node;
    }

    private static Optional<ScheduledResource> on(Node node, ScheduledResource instances) {
        return instances(instances).stream().map(ScheduledResource.class::cast)
                .filter(instance -> !isBlocked(instance)
                        && ResourceLocator.nextNode(instance).filter(there -> there == node).isPresent())
                .findFirst();
    }

    private static List<? extends ScheduledResource> instances(ScheduledResource resource) {
        return resource instanceof Bundle bundle
                ? bundle.replicas().stream().map(Bundle.Replica::container).toList()
                : resource.children();
    }

    static boolean isBlocked(ScheduledResource resource) {
        return resource.is(Flag.BLOCKED)
                || resource.children().stream().anyMatch(CompatibleInstances::isBlocked);
    }
}
