package org.quorate.policy.cluster;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An ordering of two actions. Each end is either an existing action, or a resource and a task. The actions
 * for the latter are looked up when orderings are applied.
 *
 * @param constraint the id of the constraint that it comes from; empty for an implicit ordering
 */
public record Ordering(End first, End then, Set<Relation> relations, String constraint) {

    public Ordering {
        relations = Relations.of(relations);
    }

    /** An implicit ordering. */
    public static Ordering of(End first, End then, Relation... relations) {
        return new Ordering(first, then, Set.of(relations), "");
    }

    /**
     * One side of an ordering.
     *
     * @param resource null if the side is an action without a resource
     * @param task the task of the resource or action
     * @param key {@code resource_task_interval}, as in {@link GraphAction#key}
     * @param action null until it is looked up
     */
    public record End(@Nullable ScheduledResource resource, String task, String key,
            @Nullable GraphAction action) {

        public static End of(GraphAction action) {
            return new End(action.resource().orElse(null), action.task(), action.key(), action);
        }

        /** A task that does not recur. */
        public static End of(ScheduledResource resource, String task) {
            return new End(resource, task, resource.key(task), null);
        }
    }
}
