package org.quorate.policy.fencing;

import java.util.EnumSet;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.state.work.Reason;

/** Schedules the clean shutdown of a node. Its resources stop first. */
final class Shutdowns {

    private Shutdowns() {}

    static GraphAction of(Cluster cluster, Node node) {
        var shutdown = cluster.actions().named(null, Task.SHUTDOWN, 0, node,
                Task.SHUTDOWN + "-" + node.name());
        shutdown.require(Reason.of(Reason.Kind.NODE_LEAVING, "node", node.name()));
        if (node.is(Node.Flag.MAINTENANCE)) {
            return shutdown;
        }
        for (var resource : cluster.primitives()) {
            for (var stop : resource.schedule().actions(Task.STOP)) {
                if (stop.isOn(node) && isWaitedFor(resource)) {
                    stop.require(Reason.of(Reason.Kind.NODE_LEAVING, "node", node.name()));
                    cluster.actions().order(stop, shutdown,
                            EnumSet.of(Relation.ORDERED, Relation.UNRUNNABLE_FIRST_BLOCKS));
                }
            }
        }
        return shutdown;
    }

    /** A shutdown does not wait for unmanaged resources, unless they are blocked. */
    private static boolean isWaitedFor(ScheduledResource resource) {
        return !resource.is(ScheduledResource.Flag.MAINTENANCE)
                && (resource.is(ScheduledResource.Flag.MANAGED)
                        || resource.is(ScheduledResource.Flag.BLOCKED));
    }
}
