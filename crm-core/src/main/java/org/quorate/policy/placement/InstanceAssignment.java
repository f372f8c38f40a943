package org.quorate.policy.placement;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.NodeWeights;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Weight;
import org.quorate.policy.placement.AssignmentRecorder.OnFailure;
import org.quorate.state.work.Reason;

/**
 * Spreads the instances of a clone, or the containers of a bundle, over the nodes. The first pass keeps
 * active instances on their nodes, if a trial assignment shows that the node would get one. The second pass
 * assigns the rest.
 */
final class InstanceAssignment {

    private final Assigner assigner;

    InstanceAssignment(Assigner assigner) {
        this.assigner = assigner;
    }

    void assign(ScheduledResource whole, List<? extends ScheduledResource> instances, int max,
            int maxPerNode) {
        var optimum = Math.max(1, max / Math.max(1, resetCounts(whole)));
        var assigned = 0;
        for (var instance : instances) {
            if (assigned >= max) {
                break;
            }
            var node = place(instance, optimum);
            if (node.isPresent() && stay(instance, node.get(), maxPerNode, max - assigned)) {
                assigned++;
            }
        }
        for (var instance : instances) {
            if (instance.placement().isAssigned()) {
                continue;
            }
            if (assigned >= max) {
                Bans.everywhere(instance, assigner.cluster().nodes(),
                        Reason.of(Reason.Kind.INSTANCE_LIMIT, "limit", "clone-max"));
            } else if (assignOne(instance, null, maxPerNode).isPresent()) {
                assigned++;
            }
        }
    }

    /** Returns how many nodes are usable. */
    private static int resetCounts(ScheduledResource whole) {
        var usable = 0;
        for (var weight : whole.allowed().values()) {
            weight.count(0);
            usable += AvailableNodes.isUsable(weight.node()) ? 1 : 0;
        }
        return usable;
    }

    /** The instance's current node, if it may stay and the node does not have its share yet. */
    private static Optional<Node> place(ScheduledResource instance, int optimum) {
        if (instance.placement().isAssigned() || instance.status().isFailed()) {
            return Optional.empty();
        }
        return ResourceLocator.current(instance)
                .filter(node -> AvailableNodes.isUsable(node) && node.score().value() >= 0)
                .filter(node -> !isFull(instance, node, optimum));
    }

    private static boolean isFull(ScheduledResource instance, Node node, int limit) {
        return shared(instance, node).filter(weight -> weight.count() >= limit).isPresent();
    }

    /** The weight in which the instances on a node are counted. */
    private static Optional<Weight> shared(ScheduledResource instance, Node node) {
        return instance.parent().flatMap(whole -> whole.weight(node));
    }

    /**
     * Tries to keep an instance on its node. If another node is better, it reserves one instance for that
     * node and tries again. It ends when the instance stays or all remaining instances are reserved.
     */
    private boolean stay(ScheduledResource instance, Node node, int maxPerNode, int available) {
        var there = instance.weight(node);
        if (there.isEmpty() || !AvailableNodes.isOpen(there.get())) {
            return false;
        }
        var weights = new LinkedHashMap<ScheduledResource, NodeWeights>();
        save(instance, weights);
        var counts = counts(instance);
        var stays = false;
        for (var reserved = 0; reserved < available && !stays;) {
            var chosen = assignOne(instance, node, maxPerNode);
            stays = chosen.isPresent() && chosen.get() == node;
            if (stays) {
                break;
            }
            restore(weights);
            if (chosen.isEmpty()) {
                unassign(instance);
                break;
            }
            AssignmentRecorder.release(instance);
            unassign(instance);
            reserved++;
        }
        restoreCounts(instance, counts);
        if (stays) {
            count(instance, node);
        }
        return stays;
    }

    /** Undoes a trial assignment. */
    private static void unassign(ScheduledResource instance) {
        instance.placement().clearAssigned();
        instance.children().forEach(InstanceAssignment::unassign);
    }

    private static void save(ScheduledResource resource, Map<ScheduledResource, NodeWeights> weights) {
        weights.put(resource, resource.allowed().copy());
        resource.children().forEach(child -> save(child, weights));
    }

    private static void restore(Map<ScheduledResource, NodeWeights> weights) {
        weights.forEach((resource, saved) -> {
            resource.allowed().clear();
            saved.forEach((node, weight) -> resource.allowed().put(node, weight.copy()));
        });
    }

    /** The instance counts of the parent's nodes, in their order. */
    private static int[] counts(ScheduledResource instance) {
        var shared = instance.parent().map(whole -> whole.allowed().values()).orElse(List.of());
        var counts = new int[shared.size()];
        var next = 0;
        for (var weight : shared) {
            counts[next++] = weight.count();
        }
        return counts;
    }

    /** Nodes that were added since the counts were saved come last, and are skipped. */
    private static void restoreCounts(ScheduledResource instance, int... counts) {
        instance.parent().ifPresent(whole -> {
            var next = 0;
            for (var weight : whole.allowed().values()) {
                if (next < counts.length) {
                    weight.count(counts[next++]);
                }
            }
        });
    }

    private static void count(ScheduledResource instance, Node node) {
        shared(instance, node).ifPresent(weight -> weight.count(weight.count() + 1));
    }

    private Optional<Node> assignOne(ScheduledResource instance, @Nullable Node preferred, int maxPerNode) {
        if (instance.placement().isBeingAssigned()) {
            return Optional.empty();
        }
        banUnavailable(instance, maxPerNode);
        var chosen = assigner.assign(instance, preferred,
                preferred == null ? OnFailure.STOP : OnFailure.TRY_AGAIN);
        chosen.ifPresent(node -> count(instance, node));
        return chosen;
    }

    private static void banUnavailable(ScheduledResource instance, int maxPerNode) {
        for (var weight : instance.allowed().values()) {
            var reason = obstacle(instance, weight.node(), maxPerNode);
            if (reason != null) {
                weight.become(Score.MINUS_INFINITY, reason);
                instance.children().forEach(child -> child.weight(weight.node())
                        .ifPresent(inner -> inner.become(Score.MINUS_INFINITY, reason)));
            }
        }
    }

    private static @Nullable Reason obstacle(ScheduledResource instance, Node node, int maxPerNode) {
        if (instance.is(Flag.REMOVED) || instance.is(Flag.SURPLUS)) {
            return Reason.of(Reason.Kind.REMOVED, "resource", instance.id());
        }
        if (!AvailableNodes.isUsable(node)) {
            return Reason.of(Reason.Kind.NODE_ABSENT, "node", node.name());
        }
        var shared = shared(instance, node);
        if (shared.isEmpty() || shared.get().score().value() < 0) {
            return Reason.of(Reason.Kind.LOCATION, "node", node.name());
        }
        return shared.get().count() < maxPerNode
                ? null
                : Reason.of(Reason.Kind.INSTANCE_LIMIT, "limit", "clone-node-max");
    }
}
