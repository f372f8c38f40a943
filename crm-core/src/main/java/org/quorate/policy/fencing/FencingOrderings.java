package org.quorate.policy.fencing;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.quorate.policy.actions.Notifications;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Task;
import org.quorate.state.work.Reason;

/**
 * Orders actions after the fencing of a node. Stops and demotes on that node are not executed, because the
 * fencing implies them.
 */
final class FencingOrderings {

    private final Cluster cluster;
    private final Node target;
    private final GraphAction fence;

    private FencingOrderings(Cluster cluster, Node target, GraphAction fence) {
        this.cluster = cluster;
        this.target = target;
        this.fence = fence;
    }

    static void add(Cluster cluster, Node target, GraphAction fence) {
        var orderings = new FencingOrderings(cluster, target, fence);
        for (var primitive : cluster.primitives()) {
            if (primitive.is(Flag.MANAGED)) {
                orderings.orderStarts(primitive);
                orderings.orderStops(primitive);
                orderings.orderDemotions(primitive);
            }
        }
    }

    private void orderStarts(Primitive resource) {
        for (var action : resource.schedule().actions()) {
            var isStart = action.task().equals(Task.START);
            if (!isStart && !action.task().equals(Task.PROMOTE) && !beginsMigration(resource, action)) {
                continue;
            }
            if (resource.is(Flag.NEEDS_FENCING)) {
                order(fence, action, Relation.ORDERED);
            } else if (isStart && resource.is(Flag.NEEDS_QUORUM) && mayRunUnseen(resource)) {
                order(fence, action, Relation.ORDERED, Relation.UNRUNNABLE_FIRST_BLOCKS);
            }
        }
    }

    /** A migration has the same requirements as a start. A partial migration begins with migrate_from. */
    private static boolean beginsMigration(Primitive resource, GraphAction action) {
        return action.task().equals(Task.MIGRATE_TO)
                || (action.task().equals(Task.MIGRATE_FROM)
                        && resource.status().migrationTarget().isPresent());
    }

    /**
     * The resource was not probed on the node, and now cannot be. Only fencing proves that it does not run
     * there.
     */
    private boolean mayRunUnseen(Primitive resource) {
        return resource.weight(target).isPresent() && !resource.status().isKnownOn(target);
    }

    private void orderStops(Primitive resource) {
        var stops = actions(resource, Task.STOP);
        if (stops.isEmpty()) {
            return;
        }
        var whole = isOrdered(resource) ? latestStop(resource.top()) : Optional.<GraphAction>empty();
        for (var stop : stops) {
            imply(stop);
            if (isOrdered(resource)) {
                if (!isBundled(resource)) {
                    order(fence, stop, Relation.GUEST_ALLOWED);
                }
                whole.ifPresent(outer -> order(fence, outer, Relation.GUEST_ALLOWED));
            }
            if (resource.is(Flag.NOTIFY)) {
                Notifications.afterFencing(cluster, stop, resource, fence);
            }
        }
    }

    private void orderDemotions(Primitive resource) {
        for (var demotion : actions(resource, Task.DEMOTE)) {
            var isGone = demotion.node().filter(
                    node -> node.is(Node.Flag.ONLINE) && !node.is(Node.Flag.UNCLEAN)).isEmpty();
            if (isGone || resource.status().isFailed()) {
                imply(demotion);
                if (isOrdered(resource) && !isBundled(resource)) {
                    order(fence, demotion, Relation.ORDERED, Relation.GUEST_ALLOWED);
                }
            }
        }
    }

    private void imply(GraphAction action) {
        action.set(GraphAction.Flag.PSEUDO);
        action.set(GraphAction.Flag.RUNNABLE);
        action.set(GraphAction.Flag.IMPLIED_BY_FENCING);
        action.explain(Reason.of(Reason.Kind.FENCING, "node", target.name()));
    }

    /**
     * Whether implied actions wait for the fencing. On guest nodes they always do, because that fencing is
     * only a stop.
     */
    private boolean isOrdered(Primitive resource) {
        return resource.is(Flag.NEEDS_FENCING) || target.kind() == Node.Kind.GUEST;
    }

    private List<GraphAction> actions(Primitive resource, String task) {
        if (resource.schedule().actions(task).isEmpty()) {
            return List.of();
        }
        var key = resource.key(task);
        return resource.schedule().actions().stream().filter(action -> action.key().equals(key))
                .filter(action -> action.node().isEmpty() || action.isOn(target)).toList();
    }

    /** The newest stop of the resource. It waits for the fencing even if it is on another node. */
    private static Optional<GraphAction> latestStop(ScheduledResource resource) {
        return resource.schedule().actions().stream().filter(action -> action.task().equals(Task.STOP))
                .reduce((_, later) -> later);
    }

    private static boolean isBundled(ScheduledResource resource) {
        return resource.top().parent().filter(Bundle.class::isInstance).isPresent();
    }

    private void order(GraphAction first, GraphAction then, Relation... relations) {
        cluster.actions().order(first, then, EnumSet.copyOf(List.of(relations)));
    }
}
