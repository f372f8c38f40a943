package org.quorate.policy.actions;

import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Ordering;
import org.quorate.policy.cluster.Ordering.End;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.policy.faults.FailCounts;
import org.quorate.state.work.Reason;

/** Creates the actions that delete histories, cancel recurring operations and clear fail counts. */
public final class CleanUps {

    private CleanUps() {}

    /** Deletes the history of a resource on a node, after its stop and before its next start. */
    static void forget(Cluster cluster, Primitive resource, Node node, Reason why) {
        if (resource.status().isFailed() || node.is(Node.Flag.UNCLEAN)
                || !node.is(Node.Flag.ONLINE)) {
            return;
        }
        ResourceActions.require(cluster, resource, Task.DELETE, node, why);
        var delete = End.of(resource, Task.DELETE);
        cluster.orderings().add(Ordering.of(End.of(resource, Task.STOP), delete, Relation.ORDERED));
        cluster.orderings().add(Ordering.of(delete, End.of(resource, Task.START), Relation.ORDERED));
    }

    /** Cancels a recurring operation. */
    static GraphAction cancel(Cluster cluster, ScheduledResource resource, Recurring operation, Node node,
            Reason why) {
        var key = GraphAction.key(resource.id(), operation.task(), operation.intervalMs()) + "_"
                + Task.CANCEL;
        var cancel = cluster.actions().named(resource, Task.CANCEL, operation.intervalMs(), node, key);
        ResourceActions.judge(cluster, cancel, resource);
        cancel.require(why);
        cancel.setMeta("operation", operation.task());
        return cancel;
    }

    /** Clears the fail count of a resource on a node. */
    public static GraphAction clearFailCount(Cluster cluster, ScheduledResource resource, Node node,
            Reason why) {
        return ResourceActions.require(cluster, resource, Task.CLEAR_FAILCOUNT, node, why);
    }

    /** Clears the fail counts of removed resources. */
    static void clearFailuresOfRemoved(Cluster cluster) {
        var failures = new FailCounts(cluster);
        for (var resource : cluster.resources()) {
            if (resource instanceof Primitive primitive && primitive.is(ScheduledResource.Flag.REMOVED)) {
                cluster.nodes().stream().filter(node -> node.is(Node.Flag.ONLINE)
                        && failures.ofItself(primitive, node).value() > 0)
                        .forEach(node -> clearFailuresOfRemoved(cluster, primitive, node));
            }
        }
    }

    private static void clearFailuresOfRemoved(Cluster cluster, Primitive resource, Node node) {
        var clear = clearFailCount(cluster, resource, node,
                Reason.of(Reason.Kind.REMOVED, "resource", resource.id()));
        cluster.orderings().add(Ordering.of(End.of(clear), End.of(resource, Task.STOP), Relation.ORDERED));
    }

    /** A recurring operation by name and interval. */
    record Recurring(String task, long intervalMs) {}
}
