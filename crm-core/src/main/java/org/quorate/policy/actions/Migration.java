package org.quorate.policy.actions;

import org.jspecify.annotations.Nullable;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Ordering;
import org.quorate.policy.cluster.Ordering.End;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/**
 * Schedules a live migration in place of a stop and a start. The stop remains, to clean up the source. The
 * start becomes a pseudo action. Whether the migration takes place is decided when the orderings are applied.
 */
final class Migration {

    private Migration() {}

    static boolean isPossible(ScheduledResource resource, @Nullable Node current) {
        var next = resource.placement().assignedTo().orElse(null);
        return resource.is(ScheduledResource.Flag.ALLOW_MIGRATE)
                && resource.is(ScheduledResource.Flag.MANAGED)
                && !resource.status().isFailed()
                && !resource.status().isStartPending()
                && current != null && !current.is(Node.Flag.UNCLEAN)
                && next != null && !next.is(Node.Flag.UNCLEAN);
    }

    /** A partial migration continues with migrate_from. */
    static void add(Cluster cluster, ScheduledResource resource, Node source, Node target) {
        var start = ResourceActions.offer(cluster, resource, Task.START, target);
        var stop = ResourceActions.offer(cluster, resource, Task.STOP, source);
        var isUnderWay = resource.status().migrationTarget().isPresent();
        if (!isUnderWay) {
            var to = ResourceActions.offer(cluster, resource, Task.MIGRATE_TO, source);
            describe(to, source, target);
        }
        var from = ResourceActions.offer(cluster, resource, Task.MIGRATE_FROM, target);
        describe(from, source, target);
        start.set(GraphAction.Flag.MIGRATABLE);
        start.set(GraphAction.Flag.PSEUDO);
        stop.set(GraphAction.Flag.MIGRATABLE);
        order(cluster, resource, isUnderWay);
    }

    private static void describe(GraphAction action, Node source, Node target) {
        action.set(GraphAction.Flag.MIGRATABLE);
        action.setMeta("migrate_source", source.name());
        action.setMeta("migrate_target", target.name());
    }

    private static void order(Cluster cluster, ScheduledResource resource, boolean isUnderWay) {
        var orderings = cluster.orderings();
        var first = isUnderWay ? Task.MIGRATE_FROM : Task.MIGRATE_TO;
        orderings.add(Ordering.of(End.of(resource, Task.MONITOR), End.of(resource, first), Relation.ORDERED));
        if (!isUnderWay) {
            orderings.add(Ordering.of(End.of(resource, Task.MIGRATE_TO), End.of(resource, Task.MIGRATE_FROM),
                    Relation.ORDERED, Relation.UNMIGRATABLE_THEN_BLOCKS));
        }
        orderings.add(Ordering.of(End.of(resource, Task.MIGRATE_FROM), End.of(resource, Task.STOP),
                Relation.ORDERED, Relation.UNMIGRATABLE_THEN_BLOCKS));
        orderings.add(Ordering.of(End.of(resource, Task.MIGRATE_FROM), End.of(resource, Task.START),
                Relation.ORDERED, Relation.UNMIGRATABLE_THEN_BLOCKS, Relation.FIRST_ELSE_THEN));
    }
}
