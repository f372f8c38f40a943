package org.quorate.policy.ordering;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;

/** Whether an action is required and runnable, for the purposes of an ordering. */
enum ActionState {

    NEITHER(false, false, false), OPTIONAL(true, false, false), RUNNABLE(false, true,
            false), OPTIONAL_RUNNABLE(true, true, false), MIGRATABLE(false, false, true), OPTIONAL_MIGRATABLE(
                    true, false, true), RUNNABLE_MIGRATABLE(false, true, true), ALL(true, true, true);

    private static final ActionState[] BY_BITS = values();

    private final boolean isOptional;
    private final boolean isRunnable;
    private final boolean isMigratable;

    ActionState(boolean isOptional, boolean isRunnable, boolean isMigratable) {
        this.isOptional = isOptional;
        this.isRunnable = isRunnable;
        this.isMigratable = isMigratable;
    }

    static ActionState of(GraphAction action) {
        return of(action.is(GraphAction.Flag.OPTIONAL), action.is(GraphAction.Flag.RUNNABLE),
                action.is(GraphAction.Flag.MIGRATABLE));
    }

    static ActionState of(boolean isOptional, boolean isRunnable, boolean isMigratable) {
        return BY_BITS[(isOptional ? 1 : 0) + (isRunnable ? 2 : 0) + (isMigratable ? 4 : 0)];
    }

    boolean isOptional() {
        return isOptional;
    }

    boolean isRunnable() {
        return isRunnable;
    }

    boolean isMigratable() {
        return isMigratable;
    }

    ActionState withRunnable() {
        return of(isOptional, true, isMigratable);
    }

    /** The resource's newest action of that task, on the given node if there is one. */
    static Optional<GraphAction> first(ScheduledResource resource, String task, @Nullable Node node) {
        var actions = resource.schedule().actions(task);
        for (int i = 0, size = actions.size(); i < size; i++) {
            var action = actions.get(i);
            if (node == null || action.isOn(node)) {
                return Optional.of(action);
            }
        }
        return Optional.empty();
    }
}
