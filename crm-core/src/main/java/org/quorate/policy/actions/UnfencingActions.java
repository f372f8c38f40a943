package org.quorate.policy.actions;

import java.util.EnumSet;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.policy.faults.FenceActions;
import org.quorate.policy.faults.FenceMarks;
import org.quorate.state.work.Reason;

/** Schedules unfencing, which restores a node's access before a resource there needs it. */
public final class UnfencingActions {

    private UnfencingActions() {}

    /** The unfencing of a node, optional until something requires it. */
    public static GraphAction of(Cluster cluster, Node node) {
        var key = Task.FENCE + "-" + node.name() + "-on";
        var unfence = cluster.actions().named(null, Task.FENCE, 0, node, key);
        unfence.setMetaIfAbsent(FenceActions.KIND, "on");
        return unfence;
    }

    /**
     * Orders an action after the unfencing of its node, if the resource requires unfencing or is a fence
     * device. The unfencing is required only if the node was never unfenced. Otherwise adding a resource
     * would stop everything on the node.
     */
    static void order(Cluster cluster, ScheduledResource resource, GraphAction action, Relation relation) {
        var isDevice = resource.is(ScheduledResource.Flag.FENCE_DEVICE) && cluster.isUnfencingUsed();
        var node = action.node().orElse(null);
        if (node == null || (!isDevice && !resource.is(ScheduledResource.Flag.NEEDS_UNFENCING))) {
            return;
        }
        cluster.actions().order(of(cluster, node), action, EnumSet.of(relation));
        if (!node.is(Node.Flag.UNFENCED)) {
            require(cluster, node, resource);
        }
    }

    /** Unfences a node again because the definition of a fence device changed. */
    static void renew(Cluster cluster, ScheduledResource device, Node node) {
        if (device.is(ScheduledResource.Flag.FENCE_DEVICE)) {
            require(cluster, node, device);
        }
    }

    private static void require(Cluster cluster, Node node, ScheduledResource cause) {
        if (cluster.isUnfencingUsed() && isReady(node) && FenceMarks.canFence(cluster, node)) {
            of(cluster, node).require(Reason.of(Reason.Kind.FENCING, "node", node.name(), "unfenced-for",
                    cause.id()));
        }
    }

    private static boolean isReady(Node node) {
        return node.is(Node.Flag.ONLINE) && !node.is(Node.Flag.UNCLEAN) && !node.is(Node.Flag.SHUTDOWN);
    }
}
