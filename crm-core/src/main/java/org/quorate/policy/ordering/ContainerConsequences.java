package org.quorate.policy.ordering;

import java.util.EnumSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.GraphAction.Flag;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/**
 * Applies an ordering whose second action belongs to a group, clone or bundle. It applies to the children
 * too. Between interleaved clones it applies to each pair of instances on the same node.
 */
final class ContainerConsequences {

    /**
     * The first side of an ordering.
     *
     * @param state the state of the first action, as the ordering sees it
     * @param node the node to which it is limited, null for all
     */
    record Before(GraphAction first, ActionState state, @Nullable Node node) {}

    private enum Side {
        FIRST, THEN
    }

    private final Cluster cluster;
    private final Propagation propagation;
    private final ActionStates states;

    ContainerConsequences(Cluster cluster, Propagation propagation, ActionStates states) {
        this.cluster = cluster;
        this.states = states;
        this.propagation = propagation;
    }

    Changed applyOrdering(Before before, GraphAction then, Relation relation) {
        var resource = then.resource().orElse(null);
        if (resource == null || isMereOrder(before.first, relation)) {
            return Changed.NOTHING;
        }
        return switch (resource) {
            case Primitive _ -> applyToOne(before, then, relation);
            case Group group -> applyToMembers(before, then, group, relation);
            case Clone _,Bundle _ -> canInterleave(before.first, resource, then)
                    ? applyInterleaved(before, then, resource, relation)
                    : applyToInstances(before, then, resource, relation);
        };
    }

    /**
     * A plain order changes no flags. It matters here only to link the instances of interleaved collectives.
     */
    private static boolean isMereOrder(GraphAction first, Relation relation) {
        return relation == Relation.ORDERED
                && first.resource().filter(Remapping::isCollective).isEmpty();
    }

    private Changed applyToOne(Before before, GraphAction then, Relation relation) {
        var changed = RelationEffects.applyOrdering(before.first, then, before.state, relation);
        if (changed.then()) {
            propagation.revisit(then);
            propagation.revisitThens(then);
        }
        return changed;
    }

    private Changed applyToMembers(Before before, GraphAction then, Group group, Relation relation) {
        var changed = applyToOne(before, then, relation);
        for (var member : group.children()) {
            var action = ActionState.first(member, then.task(), before.node);
            if (action.isPresent()) {
                changed = changed.and(applyOrdering(before, action.get(), relation));
            }
        }
        return changed;
    }

    private static boolean canInterleave(GraphAction first, ScheduledResource resource, GraphAction then) {
        var one = first.resource().orElse(null);
        if (one == null || one == resource || !Remapping.isCollective(one)) {
            return false;
        }
        var isFall = then.task().equals(Task.STOP) || then.task().equals(Task.DEMOTE);
        return isInterleaved(isFall ? one : resource);
    }

    private static boolean isInterleaved(ScheduledResource collective) {
        return switch (collective) {
            case Clone clone -> clone.isInterleaved();
            case Bundle bundle -> bundle.meta("interleave").filter("true"::equalsIgnoreCase).isPresent();
            case Primitive _,Group _ -> false;
        };
    }

    private Changed applyInterleaved(Before before, GraphAction then, ScheduledResource resource,
            Relation relation) {
        var whole = before.first.resource().orElseThrow();
        var task = Remapping.ofInstances(before.first, InterleavedInstances.of(whole).getFirst());
        var when = before.first.task().equals(Task.STOPPED) || before.first.task().equals(Task.DEMOTED)
                ? InterleavedInstances.When.NOW
                : InterleavedInstances.When.NEXT;
        var changed = Changed.NOTHING;
        for (var instance : InterleavedInstances.of(resource)) {
            var partner = InterleavedInstances.compatible(instance, whole, when);
            if (partner.isEmpty()) {
                changed = changed.and(applyWithoutPartner(instance, relation, when));
                continue;
            }
            var first = find(Side.FIRST, before, partner.get(), task);
            var action = find(Side.THEN, before, instance, then.task());
            if (first.isPresent() && action.isPresent()) {
                changed = changed.and(applyBetween(first.get(), action.get(), before, relation));
            }
        }
        return changed;
    }

    private Changed applyBetween(GraphAction first, GraphAction then, Before before, Relation relation) {
        var isNew = cluster.actions().order(first, then, EnumSet.of(relation));
        var state = first.resource().map(resource -> states.of(first, resource, before.node))
                .orElseGet(() -> ActionState.of(first));
        var changed = applyOrdering(new Before(first, state, before.node), then, relation);
        if (changed.first()) {
            propagation.revisit(first);
            propagation.revisitThens(first);
        }
        return isNew ? Changed.BOTH : changed;
    }

    /**
     * An instance without a partner may still stop. It must not start if the ordering requires the partner.
     */
    private Changed applyWithoutPartner(ScheduledResource instance, Relation relation,
            InterleavedInstances.When when) {
        var needsPartner = relation == Relation.UNRUNNABLE_FIRST_BLOCKS
                || relation == Relation.FIRST_IMPLIES_THEN;
        if (when == InterleavedInstances.When.NOW || !needsPartner) {
            return Changed.NOTHING;
        }
        var changed = Changed.NOTHING;
        for (var primitive : instance.primitives()) {
            if (primitive.placement().assignedTo().isPresent()) {
                keepDown(primitive);
                changed = Changed.THEN;
            }
        }
        return changed;
    }

    private void keepDown(Primitive primitive) {
        primitive.placement().assignTo(null);
        primitive.placement().nextRole(Role.STOPPED);
        for (var action : primitive.schedule().actions()) {
            switch (action.task()) {
                case Task.STOP -> action.clear(Flag.OPTIONAL);
                case Task.START -> action.clear(Flag.RUNNABLE);
                default -> {
                    if (action.intervalMs() > 0 && !"7".equals(action.meta().get("op_target_rc"))) {
                        action.clear(Flag.RUNNABLE);
                    }
                }
            }
            propagation.revisit(action);
            propagation.revisitThens(action);
        }
    }

    /**
     * The action of an instance. For a bundle it may be that of the inner resource: on the first side for all
     * tasks but stop, on the second side for promote and demote.
     */
    private static Optional<GraphAction> find(Side side, Before before, ScheduledResource instance,
            String task) {
        var isOfInside = switch (before.first.task()) {
            case Task.STOP, Task.STOPPED -> false;
            default -> side == Side.FIRST;
        } || (side == Side.THEN && (task.equals(Task.PROMOTE) || task.equals(Task.DEMOTE)
                || task.equals(Task.PROMOTED) || task.equals(Task.DEMOTED)));
        var inside = isOfInside ? inside(instance) : Optional.<ScheduledResource>empty();
        return inside.isPresent()
                ? ActionState.first(inside.get(), task, null)
                : ActionState.first(instance, task, before.node);
    }

    private static Optional<ScheduledResource> inside(ScheduledResource container) {
        return container.parent().filter(Bundle.class::isInstance).map(Bundle.class::cast)
                .flatMap(bundle -> bundle.replicas().stream()
                        .filter(replica -> replica.container() == container).findFirst())
                .flatMap(replica -> Optional.ofNullable(replica.inner()));
    }

    private Changed applyToInstances(Before before, GraphAction then, ScheduledResource resource,
            Relation relation) {
        var changed = applyToOne(before, then, relation);
        for (var instance : InterleavedInstances.of(resource)) {
            var action = ActionState.first(instance, then.task(), before.node);
            if (action.isPresent() && states.of(action.get(), instance, before.node).isRunnable()) {
                changed = changed.and(applyOrdering(before, action.get(), relation));
            }
        }
        return changed;
    }
}
