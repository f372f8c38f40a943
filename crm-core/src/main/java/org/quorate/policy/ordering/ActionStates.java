package org.quorate.policy.ordering;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/**
 * Derives the state of a collective's action from its children. A group can start if all members can, a clone
 * if any instance can. The result also updates the flags of the collective's action.
 */
final class ActionStates {

    private final Consumer<GraphAction> onChange;

    /** @param onChange called for every action whose flags change */
    ActionStates(Consumer<GraphAction> onChange) {
        this.onChange = onChange;
    }

    /**
     * The state for an ordering with an action on that node. A clone is runnable if it is runnable on any
     * node.
     */
    ActionState forOrdering(GraphAction action, @Nullable Node node) {
        var resource = action.resource().orElse(null);
        if (resource == null) {
            return ActionState.of(action);
        }
        var anywhere = of(action, resource, null);
        if (node == null || !(resource instanceof Clone)) {
            return anywhere;
        }
        var there = of(action, resource, node);
        return anywhere.isRunnable() ? there.withRunnable() : there;
    }

    ActionState of(GraphAction action, ScheduledResource resource, @Nullable Node node) {
        return switch (resource) {
            case Primitive _ -> ActionState.of(action);
            case Group group -> ofGroup(action, group, node);
            case Clone clone -> ofInstances(action, clone.children(), node);
            case Bundle bundle -> ofInstances(action, partners(action, bundle), node);
        };
    }

    /** Promote, demote and notify apply to the inner resource. Start and stop apply to the containers. */
    private static List<? extends ScheduledResource> partners(GraphAction action, Bundle bundle) {
        var isInside = switch (action.task()) {
            case Task.NOTIFY, Task.NOTIFIED, Task.PROMOTE, Task.PROMOTED, Task.DEMOTE, Task.DEMOTED -> true;
            default -> false;
        };
        return isInside && bundle.inside().isPresent()
                ? bundle.inside().get().children()
                : bundle.replicas().stream().map(Bundle.Replica::container).toList();
    }

    private ActionState ofGroup(GraphAction action, Group group, @Nullable Node node) {
        var isOptional = true;
        var isRunnable = true;
        for (var member : group.children()) {
            var task = Remapping.atomic(member, action.task());
            var found = ActionState.first(member, task, node);
            if (found.isEmpty()) {
                isRunnable &= task.equals(Task.STOP) || task.equals(Task.DEMOTE);
                continue;
            }
            var state = of(found.get(), member, node);
            if (isOptional && !state.isOptional()) {
                isOptional = false;
                clear(action, GraphAction.Flag.OPTIONAL);
            }
            if (!task.equals(action.task()) && isRunnable && !state.isRunnable()) {
                isRunnable = false;
                clear(action, GraphAction.Flag.RUNNABLE);
            }
        }
        return ActionState.of(isOptional, isRunnable, false);
    }

    private ActionState ofInstances(GraphAction action, List<? extends ScheduledResource> instances,
            @Nullable Node node) {
        if (instances.isEmpty()) {
            return ActionState.OPTIONAL_RUNNABLE;
        }
        var task = Remapping.ofInstances(action, instances.getFirst());
        var isOptional = true;
        var isRunnable = false;
        for (var instance : instances) {
            var found = ActionState.first(instance, task, instance instanceof Primitive ? node : null);
            if (found.isEmpty()) {
                continue;
            }
            var state = of(found.get(), instance, node);
            isOptional &= state.isOptional();
            isRunnable |= state.isRunnable();
        }
        if (!isOptional) {
            clear(action, GraphAction.Flag.OPTIONAL);
        }
        if (!isRunnable && node == null) {
            clear(action, GraphAction.Flag.RUNNABLE);
        }
        return ActionState.of(isOptional, isRunnable, false);
    }

    private void clear(GraphAction action, GraphAction.Flag flag) {
        if (action.is(flag)) {
            action.clear(flag);
            onChange.accept(action);
        }
    }
}
