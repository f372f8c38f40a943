package org.quorate.policy.actions;

import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Options.NoQuorum;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.policy.faults.FenceMarks;
import org.quorate.state.work.Reason;

/**
 * Creates the actions of resources. Each request checks again whether the action is runnable: its node must
 * be available, and a start or promote may need quorum. The actions of unmanaged resources stay optional.
 */
public final class ResourceActions {

    private ResourceActions() {}

    /** Creates a required action. */
    public static GraphAction require(Cluster cluster, ScheduledResource resource, String task,
            @Nullable Node node,
            Reason why) {
        var action = cluster.actions().get(resource, task, 0, node);
        if (isLeftAlone(action, resource)) {
            action.set(GraphAction.Flag.OPTIONAL);
        } else {
            action.require(why);
        }
        judge(cluster, action, resource);
        return action;
    }

    /** An action that stays optional unless another rule requires it. */
    public static GraphAction offer(Cluster cluster, ScheduledResource resource, String task,
            @Nullable Node node) {
        var action = cluster.actions().get(resource, task, 0, node);
        if (isLeftAlone(action, resource)) {
            action.set(GraphAction.Flag.OPTIONAL);
        }
        judge(cluster, action, resource);
        return action;
    }

    /** A recurring operation. The caller requires it unless it is already active. */
    public static GraphAction recurring(Cluster cluster, ScheduledResource resource, String task,
            long intervalMs,
            Node node) {
        var action = cluster.actions().get(resource, task, intervalMs, node);
        judge(cluster, action, resource);
        return action;
    }

    /** A pseudo action of a collective. */
    public static GraphAction point(Cluster cluster, ScheduledResource resource, String task) {
        var action = cluster.actions().get(resource, task, 0, null);
        action.set(GraphAction.Flag.PSEUDO);
        action.set(GraphAction.Flag.RUNNABLE);
        return action;
    }

    private static boolean isLeftAlone(GraphAction action, ScheduledResource resource) {
        return action.node().isPresent() && !action.is(GraphAction.Flag.PSEUDO)
                && !resource.is(ScheduledResource.Flag.MANAGED);
    }

    static void judge(Cluster cluster, GraphAction action, ScheduledResource resource) {
        if (action.is(GraphAction.Flag.PSEUDO)) {
            return;
        }
        var node = action.node().orElse(null);
        if (node == null) {
            action.clear(GraphAction.Flag.RUNNABLE);
        } else if (!canRunActions(node) && !action.task().equals(Task.LRM_DELETE)) {
            action.clear(GraphAction.Flag.RUNNABLE);
            fenceWhereStopIsOwed(cluster, action, resource, node);
        } else if (node.is(Node.Flag.PENDING) && !action.task().equals(Task.LRM_DELETE)) {
            action.clear(GraphAction.Flag.RUNNABLE);
        } else if (needsQuorum(action, resource)) {
            switch (effectOfQuorum(cluster, resource)) {
                case MAY_RUN -> action.set(GraphAction.Flag.RUNNABLE);
                case MUST_NOT -> action.clear(GraphAction.Flag.RUNNABLE);
                case AS_IT_WAS -> {
                    // An action that was unrunnable when it had no node stays unrunnable.
                }
            }
        } else if (FenceMarks.isReachableGuestOrOther(cluster, node)) {
            action.set(GraphAction.Flag.RUNNABLE);
        } else {
            action.clear(GraphAction.Flag.RUNNABLE);
        }
    }

    /** A guest node counts as available while its container is about to start. */
    private static boolean canRunActions(Node node) {
        return node.is(Node.Flag.ONLINE)
                || (node.kind() == Node.Kind.GUEST && !node.is(Node.Flag.REMOTE_NEEDS_RESET));
    }

    private static void fenceWhereStopIsOwed(Cluster cluster, GraphAction action, ScheduledResource resource,
            Node node) {
        if (resource.is(ScheduledResource.Flag.MANAGED) && action.task().equals(Task.STOP)
                && !node.is(Node.Flag.UNCLEAN)) {
            FenceMarks.fence(cluster, node, Reason.of(Reason.Kind.FENCING, "node", node.name(), "resource",
                    resource.id()));
        }
    }

    private static boolean needsQuorum(GraphAction action, ScheduledResource resource) {
        var rises = action.task().equals(Task.START) || action.task().equals(Task.PROMOTE);
        return rises && (resource.is(ScheduledResource.Flag.NEEDS_QUORUM)
                || resource.is(ScheduledResource.Flag.NEEDS_FENCING));
    }

    /** The effect of quorum on a start or promote. */
    private enum QuorumEffect {
        MAY_RUN, MUST_NOT, AS_IT_WAS
    }

    /**
     * With no-quorum-policy=freeze, the action of a resource that runs in its role is unchanged, as in
     * Pacemaker.
     */
    private static QuorumEffect effectOfQuorum(Cluster cluster, ScheduledResource resource) {
        if (cluster.hasQuorum()) {
            return QuorumEffect.MAY_RUN;
        }
        var mayRun = switch (cluster.noQuorum()) {
            case STOP -> false;
            case FREEZE -> isActive(resource)
                    && resource.placement().nextRole().compareTo(resource.status().role()) <= 0;
            case DEMOTE -> mayStayUnpromoted(resource);
            case IGNORE, FENCE -> true;
        };
        if (!mayRun) {
            return QuorumEffect.MUST_NOT;
        }
        return cluster.noQuorum() == NoQuorum.FREEZE ? QuorumEffect.AS_IT_WAS : QuorumEffect.MAY_RUN;
    }

    private static boolean mayStayUnpromoted(ScheduledResource resource) {
        if (resource.status().role() != Role.PROMOTED && resource.status().role() != Role.UNPROMOTED) {
            return false;
        }
        if (resource.placement().nextRole() == Role.PROMOTED) {
            resource.placement().nextRole(Role.UNPROMOTED);
        }
        return true;
    }

    private static boolean isActive(ScheduledResource resource) {
        return resource.active().stream().anyMatch(node -> node.is(Node.Flag.UNCLEAN)
                || node.is(Node.Flag.ONLINE) || !resource.is(ScheduledResource.Flag.MANAGED));
    }
}
