package org.quorate.policy.placement;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Colocation;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Weight;
import org.quorate.policy.placement.AssignmentRecorder.OnFailure;
import org.quorate.state.work.Reason;

/**
 * Applies a colocation to its dependent, given the primary's node. It changes the dependent's node scores, or
 * its promotion priority if it is already assigned.
 */
final class PrimaryInfluence {

    private final Assigner assigner;
    private final CompatibleInstances compatible;

    PrimaryInfluence(Assigner assigner) {
        this.assigner = assigner;
        compatible = new CompatibleInstances(assigner.nodeOrder());
    }

    static Reason reason(Colocation colocation, ScheduledResource with) {
        return Reason.of(Reason.Kind.COLOCATION, "constraint", colocation.id(), "with", with.id(),
                "score", colocation.score().toString());
    }

    void apply(ScheduledResource dependent, ScheduledResource primary, Colocation colocation) {
        if (dependent instanceof Group group) {
            leading(group, colocation).forEach(member -> apply(member, primary, colocation));
            return;
        }
        switch (primary) {
            case Primitive primitive -> withPrimitive(dependent, primitive, colocation);
            case Group group -> withGroup(dependent, group, colocation);
            case Clone clone -> withClone(dependent, clone, colocation);
            case Bundle bundle -> withBundle(dependent, bundle, colocation);
        }
    }

    /**
     * In a colocated group the colocation applies to the first member. Otherwise it applies to each member.
     */
    private static List<ScheduledResource> leading(Group group, Colocation colocation) {
        if (group.children().isEmpty() || (!group.isColocated() && colocation.score().isInfinite())) {
            return List.of();
        }
        return group.isColocated() ? group.children().subList(0, 1) : group.children();
    }

    private void withGroup(ScheduledResource dependent, Group group, Colocation colocation) {
        if (!group.placement().isAssigned() || group.children().isEmpty()) {
            return;
        }
        if (!group.isColocated()) {
            if (!colocation.score().isInfinite()) {
                group.children().forEach(member -> apply(dependent, member, colocation));
            }
            return;
        }
        // A mandatory colocation needs the whole group, so it follows the last member.
        apply(dependent,
                colocation.score().isInfinite() ? group.children().getLast() : group.children().getFirst(),
                colocation);
    }

    private void withPrimitive(ScheduledResource dependent, Primitive primary, Colocation colocation) {
        switch (ColocationEffect.now(dependent, primary, colocation)) {
            case ON_LOCATION -> changeWeights(dependent, primary, colocation);
            case ON_ROLE -> changeRank(dependent, primary, colocation);
            case NONE -> {
                // The colocation has no effect at this point.
            }
        }
    }

    private static void changeWeights(ScheduledResource dependent, ScheduledResource primary,
            Colocation colocation) {
        var node = primary.placement().assignedTo();
        var score = colocation.score();
        if (node.isEmpty() && score.value() < 0) {
            return;
        }
        var value = node
                .flatMap(there -> ResourceLocator.attribute(there, colocation.nodeAttribute(), primary));
        var work = NodeScores.of(dependent.allowed());
        for (var i = 0; i < work.size(); i++) {
            var before = new Score(work.score(i));
            if (node.isEmpty()) {
                work.score(i, before.plus(score.negated()).value());
            } else if (isSame(ResourceLocator.attribute(work.node(i), colocation.nodeAttribute(), dependent),
                    value)) {
                work.score(i, score.isInfinite() ? before.value() : before.plus(score).value());
            } else if (score.isInfinite()) {
                work.score(i, Score.MINUS_INFINITY.value());
            }
        }
        if (colocation.isMandatory() || work.isAnyOpen()) {
            work.into(dependent.allowed(), reason(colocation, primary));
        }
    }

    private static boolean isSame(Optional<String> left, Optional<String> right) {
        return (left.isPresent() && right.isPresent())
                ? left.get().equalsIgnoreCase(right.get())
                : left.isEmpty() && right.isEmpty();
    }

    private void changeRank(ScheduledResource dependent, ScheduledResource primary, Colocation colocation) {
        if (primary.placement().assignedTo().isEmpty() || dependent.placement().assignedTo().isEmpty()) {
            forbidWithout(dependent, primary, colocation);
            return;
        }
        var there = ResourceLocator.attribute(primary.placement().assignedTo().get(),
                colocation.nodeAttribute(),
                primary);
        var here = ResourceLocator.attribute(dependent.placement().assignedTo().get(),
                colocation.nodeAttribute(),
                dependent);
        var actor = ColocationEffect.actor(dependent);
        if (!isSame(there, here)) {
            if (colocation.score().isInfinite() && colocation.dependentRole() == Role.PROMOTED) {
                raise(actor, Score.MINUS_INFINITY);
            }
            return;
        }
        var wanted = colocation.primaryRole();
        if (wanted != null && wanted != ResourceLocator.nextRole(ColocationEffect.actor(primary))) {
            return;
        }
        var more = colocation.dependentRole() == Role.UNPROMOTED
                ? colocation.score().negated()
                : colocation.score();
        raise(actor, more);
    }

    /** An instance cannot be promoted if the primary of its mandatory colocation does not run. */
    private void forbidWithout(ScheduledResource dependent, ScheduledResource primary,
            Colocation colocation) {
        if (primary.placement().assignedTo().isEmpty() && colocation.score().isInfinite()
                && colocation.dependentRole() == Role.PROMOTED) {
            raise(ColocationEffect.actor(dependent), Score.MINUS_INFINITY);
        }
    }

    /** A change for a member of a cloned group applies to the group too. */
    private void raise(ScheduledResource resource, Score more) {
        assigner.rank(resource, new Score(assigner.rank(resource)).plus(more).value());
        resource.parent().filter(Group.class::isInstance).ifPresent(group -> raise(group, more));
    }

    private void withClone(ScheduledResource dependent, Clone clone, Colocation colocation) {
        if (!clone.placement().isAssigned()) {
            return;
        }
        if (clone.isPromotable() && colocation.primaryRole() != null) {
            if (!dependent.placement().isAssigned()) {
                withRole(dependent, clone, colocation);
                return;
            }
            if (colocation.dependentRole() == Role.PROMOTED) {
                changeRankByInstance(dependent, clone, colocation);
                return;
            }
        }
        if (isInterleaved(colocation)) {
            var instance = compatible.find(dependent, clone);
            if (instance.isPresent()) {
                apply(dependent, instance.get(), colocation);
            } else if (colocation.score().isInfinite()) {
                AssignmentRecorder.force(dependent, null, OnFailure.STOP);
            }
        } else if (colocation.score().isInfinite()) {
            var nodes = new LinkedHashMap<Node, Score>();
            clone.children().stream().filter(instance -> !CompatibleInstances.isBlocked(instance))
                    .forEach(instance -> ResourceLocator.nextNode(instance)
                            .ifPresent(node -> nodes.put(node, Score.ZERO)));
            restrictTo(dependent, clone, colocation, nodes);
        } else {
            clone.children().forEach(instance -> apply(dependent, instance, colocation));
        }
    }

    /** Whether the colocation pairs instances on the same node. */
    private static boolean isInterleaved(Colocation colocation) {
        return switch (colocation.dependent()) {
            case Clone clone -> clone.isInterleaved() && colocation.primary() instanceof Clone primary
                    && primary.limits().nodeMax() == clone.limits().nodeMax();
            case Bundle bundle ->
                bundle.meta("interleave").filter(org.quorate.rules.BooleanWords::isTrue).isPresent();
            case Primitive _,Group _ -> false;
        };
    }

    /** Colocates the dependent with the instances that will have the colocation's primary role. */
    private void withRole(ScheduledResource dependent, Clone clone, Colocation colocation) {
        var nodes = new LinkedHashMap<Node, Score>();
        for (var instance : clone.children()) {
            var node = ResourceLocator.nextNode(instance);
            if (node.isPresent() && ResourceLocator.nextRole(instance) == colocation.primaryRole()) {
                attract(dependent, clone, node.get(), colocation);
                nodes.put(node.get(), instanceScore(instance, node.get()));
            }
        }
        var areBothPromoted = colocation.dependentRole() == Role.PROMOTED
                && colocation.primaryRole() == Role.PROMOTED;
        if (colocation.score().isInfinite() && !areBothPromoted) {
            restrictTo(dependent, clone, colocation, nodes);
        }
    }

    /**
     * The score of the instance's first primitive on its node. An unmanaged one uses the node's own score.
     */
    private static Score instanceScore(ScheduledResource instance, Node node) {
        var first = instance.primitives().getFirst();
        return first.is(Flag.MANAGED)
                ? first.weight(node).map(Weight::score).orElse(Score.ZERO)
                : node.score();
    }

    private static void attract(ScheduledResource dependent, ScheduledResource primary, Node there,
            Colocation colocation) {
        if (colocation.score().isInfinite()) {
            return;
        }
        var value = ResourceLocator.attribute(there, colocation.nodeAttribute(), primary);
        for (var weight : dependent.allowed().values()) {
            if (isSame(ResourceLocator.attribute(weight.node(), colocation.nodeAttribute(), dependent),
                    value)) {
                weight.add(colocation.score(), reason(colocation, primary));
            }
        }
    }

    private void changeRankByInstance(ScheduledResource dependent, Clone clone, Colocation colocation) {
        var here = dependent.placement().assignedTo().orElse(null);
        var isBeside = here != null && clone.children().stream()
                .filter(instance -> !CompatibleInstances.isBlocked(instance)
                        && ResourceLocator.nextRole(instance) == colocation.primaryRole())
                .map(ResourceLocator::nextNode).flatMap(Optional::stream)
                .anyMatch(node -> isSame(ResourceLocator.attribute(node, colocation.nodeAttribute(), clone),
                        ResourceLocator.attribute(here, colocation.nodeAttribute(), dependent)));
        if (isBeside) {
            raise(dependent, colocation.score());
        } else if (colocation.score().isInfinite()) {
            raise(dependent, Score.MINUS_INFINITY);
        }
    }

    private void withBundle(ScheduledResource dependent, Bundle bundle, Colocation colocation) {
        if (!bundle.placement().isAssigned()) {
            return;
        }
        if (colocation.dependent() instanceof Clone || colocation.dependent() instanceof Bundle) {
            var container = compatible.find(dependent, bundle);
            if (container.isPresent()) {
                apply(dependent, container.get(), colocation);
            } else if (colocation.score().isInfinite()) {
                AssignmentRecorder.force(dependent, null, OnFailure.STOP);
            }
            return;
        }
        if (!colocation.score().isInfinite()) {
            bundle.replicas().forEach(replica -> apply(dependent, replica.container(), colocation));
            return;
        }
        var nodes = new LinkedHashMap<Node, Score>();
        for (var replica : bundle.replicas()) {
            var inner = replica.inner();
            var isInRole = colocation.primaryRole() != Role.PROMOTED
                    || (inner != null && ResourceLocator.nextRole(inner) == Role.PROMOTED);
            if (isInRole && !CompatibleInstances.isBlocked(replica.container())) {
                replica.container().placement().assignedTo().ifPresent(node -> nodes.put(node, Score.ZERO));
            }
        }
        restrictTo(dependent, bundle, colocation, nodes);
    }

    /** Bans all nodes that match none of the given nodes, and adds the given scores to the rest. */
    private static void restrictTo(ScheduledResource dependent, ScheduledResource primary,
            Colocation colocation,
            Map<Node, Score> nodes) {
        var reason = reason(colocation, primary);
        for (var weight : dependent.allowed().values()) {
            var value = ResourceLocator.attribute(weight.node(), colocation.nodeAttribute(), dependent);
            same(nodes.keySet(), primary, colocation, value).ifPresentOrElse(node -> {
                var score = nodes.getOrDefault(node, Score.ZERO);
                if (score.value() != 0) {
                    weight.add(score, reason);
                }
            }, () -> weight.become(Score.MINUS_INFINITY, reason));
        }
    }

    private static Optional<Node> same(Collection<Node> nodes, ScheduledResource primary,
            Colocation colocation,
            Optional<String> value) {
        return nodes.stream()
                .filter(node -> isSame(ResourceLocator.attribute(node, colocation.nodeAttribute(), primary),
                        value))
                .findFirst();
    }
}
