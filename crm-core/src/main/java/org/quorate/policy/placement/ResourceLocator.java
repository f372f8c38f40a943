package org.quorate.policy.placement;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;

/** Finds the current and next nodes and roles of a resource. A collective has those of its descendants. */
final class ResourceLocator {

    private static final Set<String> CONTAINER_HOST = Set.of("host");

    private ResourceLocator() {}

    static SequencedSet<Node> next(ScheduledResource resource) {
        var nodes = new LinkedHashSet<Node>();
        collectNext(resource, nodes);
        return nodes;
    }

    private static void collectNext(ScheduledResource resource, SequencedSet<Node> nodes) {
        if (resource instanceof Primitive) {
            resource.placement().assignedTo().ifPresent(nodes::add);
        }
        resource.children().forEach(child -> collectNext(child, nodes));
    }

    /** The resource's assigned node; empty if it has none or several. */
    static Optional<Node> nextNode(ScheduledResource resource) {
        if (resource instanceof Primitive) {
            return resource.placement().assignedTo();
        }
        var nodes = next(resource);
        return nodes.size() == 1 ? Optional.of(nodes.getFirst()) : Optional.empty();
    }

    static List<Node> now(ScheduledResource resource) {
        if (resource instanceof Primitive) {
            return resource.active();
        }
        var nodes = new LinkedHashSet<Node>();
        collectNow(resource, nodes);
        return List.copyOf(nodes);
    }

    private static void collectNow(ScheduledResource resource, SequencedSet<Node> nodes) {
        nodes.addAll(resource.active());
        resource.children().forEach(child -> collectNow(child, nodes));
    }

    static boolean isActive(ScheduledResource resource) {
        return !resource.active().isEmpty()
                || resource.children().stream().anyMatch(ResourceLocator::isActive);
    }

    /**
     * The current node. If the resource is active on several, it is the source of a migration; else a clean
     * online node, if the resource does not require fencing; else the first.
     */
    static Optional<Node> current(ScheduledResource resource) {
        var nodes = now(resource);
        var source = resource.status().migrationSource();
        if (source.isPresent() && nodes.contains(source.get())) {
            return source;
        }
        var first = nodes.stream().findFirst();
        if (source.isPresent() || resource.is(Flag.NEEDS_FENCING)) {
            return first;
        }
        return nodes.stream().filter(node -> node.is(Node.Flag.ONLINE) && !node.is(Node.Flag.UNCLEAN))
                .findFirst()
                .or(() -> first);
    }

    /** The resource's highest current role. */
    static Role role(ScheduledResource resource) {
        return resource instanceof Primitive
                ? resource.status().role()
                : resource.children().stream().map(ResourceLocator::role).reduce(Role.STOPPED,
                        ResourceLocator::higher);
    }

    /** Its highest next role; null if that is not decided yet. */
    static @Nullable Role nextRole(ScheduledResource resource) {
        if (resource instanceof Primitive) {
            return resource.placement().isNextRoleKnown() ? resource.placement().nextRole() : null;
        }
        Role highest = null;
        for (var child : resource.children()) {
            var role = nextRole(child);
            highest = highest == null ? role : role == null ? highest : higher(highest, role);
        }
        return highest;
    }

    private static Role higher(Role left, Role right) {
        return left.compareTo(right) >= 0 ? left : right;
    }

    /** The node on which the container of a bundle's node runs or is to run; empty for other nodes. */
    static Optional<Node> host(Node node) {
        return node.connection()
                .filter(connection -> connection.parent().filter(Bundle.class::isInstance).isPresent())
                .flatMap(ScheduledResource::container).flatMap(one -> one.placement().assignedTo());
    }

    /**
     * A node attribute as a resource sees it. A resource in a container may use the attributes of the host.
     */
    static Optional<String> attribute(Node node, String name, ScheduledResource resource) {
        if (node.kind() != Node.Kind.GUEST || !usesHostAttributes(resource)) {
            return node.attribute(name);
        }
        var container = node.connection().flatMap(ScheduledResource::container);
        return container.isEmpty()
                ? node.attribute(name)
                : container.get().placement().assignedTo().flatMap(host -> host.attribute(name));
    }

    /** Whether the resource uses the node attributes of its container's host. */
    static boolean usesHostAttributes(ScheduledResource resource) {
        return resource.meta("container-attribute-target").filter(CONTAINER_HOST::contains).isPresent()
                || resource.top().parent().filter(Bundle.class::isInstance).map(Bundle.class::cast)
                        .flatMap(Bundle::inside).filter(inside -> inside == resource.top()).isPresent();
    }
}
