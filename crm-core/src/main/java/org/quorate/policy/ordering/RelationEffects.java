package org.quorate.policy.ordering;

import org.quorate.model.Role;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.GraphAction.Flag;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.state.work.Reason;

/** Applies one relation of an ordering to its two actions, whatever kind of resource they belong to. */
final class RelationEffects {

    private RelationEffects() {}

    /** @param state of the first action, as the ordering sees it */
    static Changed applyOrdering(GraphAction first, GraphAction then, ActionState state, Relation relation) {
        var before = ActionState.of(first);
        var after = ActionState.of(then);
        switch (relation) {
            case ASYMMETRIC -> asymmetric(first, then);
            case THEN_IMPLIES_FIRST -> thenImpliesFirst(first, then, state);
            case PROMOTED_THEN_IMPLIES_FIRST -> promotedThenImpliesFirst(first, then);
            case UNMIGRATABLE_THEN_BLOCKS -> unmigratableThenBlocks(first, then);
            case FIRST_ELSE_THEN -> firstElseThen(first, then);
            case UNRUNNABLE_FIRST_BLOCKS -> unrunnableFirstBlocks(first, then, state);
            case FIRST_IMPLIES_THEN -> firstImpliesThen(first, then, state);
            case INTERMEDIATE_STOP -> intermediateStop(first, then);
            case ORDERED, FIRST_IMPLIES_SAME_NODE_THEN, IF_FIRST_UNMIGRATABLE, IF_ON_SAME_NODE,
                    IF_REQUIRED_ON_SAME_NODE, IF_ON_SAME_NODE_OR_TARGET, THEN_IMPLIES_FIRST_GRAPHED,
                    FIRST_IMPLIES_THEN_GRAPHED, GUEST_ALLOWED, NESTED_REMOTE_PROBE, MIN_RUNNABLE, PROBE,
                    THEN_CANCELS_FIRST -> {
                // These decide only when an ordering applies, or what is part of the graph.
            }
        }
        return Changed.of(before != ActionState.of(first), after != ActionState.of(then));
    }

    private static void asymmetric(GraphAction first, GraphAction then) {
        var resource = then.resource().orElse(null);
        if (resource == null || first.is(Flag.RUNNABLE)) {
            return;
        }
        if (then.is(Flag.OPTIONAL)) {
            var role = Orderings.role(resource);
            var isStopped = role == Role.STOPPED && then.task().equals(Task.STOP);
            var isStarted = role != Role.STOPPED && then.task().equals(Task.START)
                    && then.node().filter(node -> isOnlyOn(resource, node)).isPresent();
            if (isStopped || isStarted) {
                return;
            }
        }
        clear(then, Flag.OPTIONAL, first);
        clear(then, Flag.RUNNABLE, first);
    }

    private static boolean isOnlyOn(ScheduledResource resource, Node node) {
        return resource.active().size() == 1 && resource.status().isActiveOn(node);
    }

    /**
     * Decides only whether first can migrate. Its stop becomes required elsewhere, when its start is
     * unrunnable or required.
     */
    private static void thenImpliesFirst(GraphAction first, GraphAction then, ActionState state) {
        if (then.is(Flag.OPTIONAL)) {
            return;
        }
        if (state.isMigratable() && !then.is(Flag.MIGRATABLE)) {
            clear(first, Flag.MIGRATABLE, then);
        }
    }

    private static void promotedThenImpliesFirst(GraphAction first, GraphAction then) {
        var isPromoted = then.resource().filter(resource -> resource.status().role() == Role.PROMOTED)
                .isPresent();
        if (!isPromoted || then.is(Flag.OPTIONAL)) {
            return;
        }
        clear(first, Flag.OPTIONAL, then);
        if (!then.is(Flag.MIGRATABLE)) {
            clear(first, Flag.MIGRATABLE, then);
        }
    }

    private static void unmigratableThenBlocks(GraphAction first, GraphAction then) {
        if (!then.is(Flag.MIGRATABLE) || !then.is(Flag.RUNNABLE)) {
            clear(first, Flag.RUNNABLE, then);
        }
        if (!then.is(Flag.OPTIONAL)) {
            clear(first, Flag.OPTIONAL, then);
        }
    }

    private static void firstElseThen(GraphAction first, GraphAction then) {
        if (!first.is(Flag.RUNNABLE)) {
            clear(then, Flag.MIGRATABLE, first);
            then.clear(Flag.PSEUDO);
        }
    }

    private static void unrunnableFirstBlocks(GraphAction first, GraphAction then, ActionState state) {
        if (then.is(Flag.RUNNABLE) && !state.isRunnable()) {
            clear(then, Flag.RUNNABLE, first);
            clear(then, Flag.MIGRATABLE, first);
        }
    }

    private static void firstImpliesThen(GraphAction first, GraphAction then, ActionState state) {
        if (!state.isOptional() && !first.is(Flag.MIGRATABLE)) {
            clear(then, Flag.OPTIONAL, first);
        }
    }

    /** A resource that must restart, or whose start is unrunnable, stops first. */
    private static void intermediateStop(GraphAction stop, GraphAction start) {
        var resource = start.resource().orElse(null);
        var isRequired = !start.is(Flag.OPTIONAL);
        var isLost = resource != null && resource == stop.resource().orElse(null)
                && !start.is(Flag.RUNNABLE) && resource.is(ScheduledResource.Flag.MANAGED);
        if (!isRequired && !isLost) {
            return;
        }
        if (stop.is(Flag.RUNNABLE) || isRequired) {
            clear(stop, Flag.OPTIONAL, start);
        }
        if (!start.is(Flag.MIGRATABLE)) {
            clear(stop, Flag.MIGRATABLE, start);
        }
        if (!stop.is(Flag.OPTIONAL) && !stop.is(Flag.RUNNABLE)) {
            clear(start, Flag.RUNNABLE, stop);
        }
    }

    /** The fallback reason. If the resource's own start is unrunnable, as without quorum, it is "no node". */
    private static Reason unexplained(GraphAction action, GraphAction because) {
        var isOwn = because.resource().isPresent()
                && because.resource().get() == action.resource().orElse(null);
        return isOwn && !because.is(Flag.RUNNABLE)
                ? Reason.of(Reason.Kind.NO_NODE, "resource", because.resource().get().id())
                : Reason.of(Reason.Kind.ORDER, "action", because.key());
    }

    private static void clear(GraphAction action, Flag flag, GraphAction because) {
        if (action.is(flag)) {
            action.clear(flag);
            action.explain(because.reason().orElseGet(() -> unexplained(action, because)));
        }
    }
}
