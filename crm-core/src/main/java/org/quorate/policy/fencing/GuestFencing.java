package org.quorate.policy.fencing;

import java.util.EnumSet;
import java.util.Optional;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.policy.faults.FenceActions;
import org.quorate.state.work.Reason;

/**
 * Fences a guest node by stopping its container. The fencing is a pseudo action, and other actions are
 * ordered against it as against real fencing.
 */
final class GuestFencing {

    private GuestFencing() {}

    static void fence(Cluster cluster, Node node) {
        var connection = node.connection().orElse(null);
        if (connection == null) {
            return;
        }
        var machine = connection.container();
        var isRestarted = machine.flatMap(resource -> first(resource, Task.START)).isPresent();
        var fence = FenceActions.of(cluster, node, isRestarted ? FenceActions.REBOOT : FenceActions.OFF);
        fence.require(Reason.of(Reason.Kind.FENCING, "node", node.name()));
        fence.set(GraphAction.Flag.PSEUDO);
        fence.set(GraphAction.Flag.RUNNABLE);
        machine.flatMap(resource -> first(resource, Task.STOP)).ifPresentOrElse(
                stop -> followStop(cluster, stop, fence),
                () -> first(connection, Task.STOP).ifPresent(
                        stop -> cluster.actions().order(stop, fence, EnumSet.of(Relation.ORDERED))));
        FencingOrderings.add(cluster, node, fence);
    }

    /**
     * If the fencing of the host implies the container's stop, the guest's fencing follows that of the host.
     */
    private static void followStop(Cluster cluster, GraphAction stop, GraphAction fence) {
        var cause = stop.is(GraphAction.Flag.PSEUDO)
                ? stop.node().map(host -> FenceActions.of(cluster, host)).orElse(stop)
                : stop;
        if (cause != stop) {
            cause.require(Reason.of(Reason.Kind.FENCING, "node", cause.node().map(Node::name).orElse("")));
        }
        cluster.actions().order(cause, fence,
                EnumSet.of(Relation.UNRUNNABLE_FIRST_BLOCKS, Relation.FIRST_IMPLIES_THEN));
    }

    private static Optional<GraphAction> first(ScheduledResource resource, String task) {
        return resource.schedule().actions(task).stream().findFirst();
    }
}
