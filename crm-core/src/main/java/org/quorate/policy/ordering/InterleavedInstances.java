package org.quorate.policy.ordering;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;

/** Finds the instance of an interleaved clone, or the container of a bundle, on a resource's node. */
final class InterleavedInstances {

    /** Whether to use the current or the assigned nodes. */
    enum When {
        NOW, NEXT
    }

    private InterleavedInstances() {}

    static List<? extends ScheduledResource> of(ScheduledResource collective) {
        return collective instanceof Bundle bundle
                ? bundle.replicas().stream().map(Bundle.Replica::container).toList()
                : collective.children();
    }

    static Optional<ScheduledResource> compatible(ScheduledResource resource, ScheduledResource collective,
            When when) {
        var own = location(resource, when);
        Collection<Node> nodes = own == null ? byPreference(resource) : List.of(own);
        for (var node : nodes) {
            for (var instance : of(collective)) {
                if (location(instance, when) == node && !isBlocked(instance)) {
                    return Optional.of(instance);
                }
            }
        }
        return Optional.empty();
    }

    private static List<Node> byPreference(ScheduledResource resource) {
        return resource.allowed().entrySet().stream()
                .sorted((one, other) -> other.getValue().score().compareTo(one.getValue().score()))
                .map(Map.Entry::getKey).toList();
    }

    private static boolean isBlocked(ScheduledResource resource) {
        return resource.is(ScheduledResource.Flag.BLOCKED)
                || resource.children().stream().anyMatch(InterleavedInstances::isBlocked);
    }

    /** The single node of a resource and its descendants; null if there is none or more than one. */
    static @Nullable Node location(ScheduledResource resource, When when) {
        var nodes = new LinkedHashSet<Node>();
        collect(resource, when, nodes);
        return nodes.size() == 1 ? nodes.getFirst() : null;
    }

    private static void collect(ScheduledResource resource, When when, Set<Node> nodes) {
        if (!(resource instanceof Primitive)) {
            of(resource).forEach(child -> collect(child, when, nodes));
        } else if (when == When.NOW) {
            nodes.addAll(resource.active());
        } else {
            resource.placement().assignedTo().ifPresent(nodes::add);
        }
    }
}
