package org.quorate.policy.ordering;

import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.GraphAction.Flag;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/** Decides which actions and orderings are part of the final graph. */
public final class Inclusion {

    private Inclusion() {}

    /** Whether an action is executed, or is part of the graph as a pseudo action. */
    public static boolean isCarriedOut(GraphAction action) {
        if (!action.is(Flag.RUNNABLE) || (action.is(Flag.OPTIONAL) && !action.is(Flag.ALWAYS_IN_GRAPH))) {
            return false;
        }
        var resource = action.resource().orElse(null);
        if (resource != null && !resource.is(ScheduledResource.Flag.MANAGED)
                && !action.task().equals(Task.MONITOR) && action.intervalMs() == 0) {
            return false;
        }
        if (action.is(Flag.PSEUDO) || action.task().equals(Task.FENCE)
                || action.task().equals(Task.SHUTDOWN)) {
            return true;
        }
        var node = action.node().orElse(null);
        return node != null && canRunActions(action, node);
    }

    private static boolean canRunActions(GraphAction action, Node node) {
        return action.task().equals(Task.LRM_DELETE)
                || (node.kind() == Node.Kind.GUEST && !node.is(Node.Flag.REMOTE_NEEDS_RESET))
                || (node.is(Node.Flag.ONLINE) && !node.is(Node.Flag.UNCLEAN));
    }

    /** Whether the link is part of the final graph. */
    public static boolean holds(GraphAction then, GraphAction.Link link) {
        var first = link.first();
        if (link.isVoid() || !isCarriedOut(first) || isDropped(first, link)
                || isFailedAndLeftAlone(first, then)) {
            return false;
        }
        if (link.isOnly(Relation.IF_ON_SAME_NODE_OR_TARGET)) {
            return holdsForLoad(then, first);
        }
        if (link.isOnly(Relation.IF_REQUIRED_ON_SAME_NODE)) {
            var isApart = first.node().isPresent() && then.node().isPresent()
                    && first.node().get() != then.node().get();
            return !isApart && !first.is(Flag.OPTIONAL);
        }
        return true;
    }

    /** A migrating resource does not go down, so an ordering that only waits for its stop is dropped. */
    private static boolean isDropped(GraphAction first, GraphAction.Link link) {
        return (link.has(Relation.IF_FIRST_UNMIGRATABLE) && first.is(Flag.MIGRATABLE))
                || (link.isOnly(Relation.ORDERED) && first.is(Flag.MIGRATABLE)
                        && first.task().equals(Task.STOP));
    }

    /** Capacity is needed on the node that the resource starts on or migrates to. */
    private static boolean holdsForLoad(GraphAction then, GraphAction first) {
        var resource = then.resource();
        var place = resource.isPresent() && then.task().equals(Task.MIGRATE_TO)
                ? resource.get().placement().assignedTo()
                : then.node();
        if (first.node().isEmpty() || place.isEmpty() || first.node().get() != place.get()) {
            return false;
        }
        return then.task().equals(Task.MIGRATE_TO) || !first.is(Flag.OPTIONAL);
    }

    /** A failed, unmanaged resource does not keep a clone from stopping. */
    private static boolean isFailedAndLeftAlone(GraphAction first, GraphAction then) {
        var failed = first.resource().orElse(null);
        return first.task().equals(Task.STOP) && failed != null && failed.status().isFailed()
                && !failed.is(ScheduledResource.Flag.MANAGED)
                && then.resource().filter(resource -> resource != failed && resource instanceof Clone)
                        .isPresent();
    }
}
