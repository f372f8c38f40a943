package org.quorate.policy.fencing;

import java.time.Duration;
import java.util.List;
import org.quorate.model.Role;
import org.quorate.model.text.Durations;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.faults.FenceActions;

/**
 * Applies priority-fencing-delay. If partitions without a clear majority could fence each other, it delays
 * the fencing of the node with the most important resources.
 */
final class PriorityFencingDelay {

    private static final String OPTION = "priority-fencing-delay";

    private PriorityFencingDelay() {}

    /** Applies only to lost nodes. For them even a zero delay overrides the device's own delay. */
    static void set(Cluster cluster, Node node, GraphAction fence) {
        var delay = Durations.parse(cluster.options().value(OPTION)).orElse(Duration.ZERO);
        if (delay.isPositive() && fence.meta().containsKey(FenceActions.LOST)) {
            fence.setMeta(OPTION, (isDelayed(cluster, node) ? delay : Duration.ZERO).toMillis() + "ms");
        }
    }

    private static boolean isDelayed(Cluster cluster, Node node) {
        if (node.isRemoteOrGuest() || node.is(Node.Flag.ONLINE)) {
            return false;
        }
        var members = cluster.nodes().stream().filter(other -> !other.isRemoteOrGuest()).toList();
        var here = members.stream().filter(other -> other.is(Node.Flag.ONLINE)).count();
        if (here > members.size() / 2) {
            return false;
        }
        var top = members.stream().mapToInt(PriorityFencingDelay::priority).max().orElse(0);
        var lowest = members.stream().mapToInt(PriorityFencingDelay::priority).min().orElse(0);
        return top != lowest && priority(node) == top;
    }

    /**
     * The sum of the priorities of the healthy resources on the node and its guests. A promoted one adds 1.
     */
    private static int priority(Node node) {
        return priority(node.running());
    }

    private static int priority(List<ScheduledResource> running) {
        var sum = 0;
        for (var resource : running) {
            if (resource.priority() != 0 && !resource.status().isFailed()) {
                sum += resource.priority() + (resource.status().role() == Role.PROMOTED ? 1 : 0);
            }
            for (var inner : resource.contained()) {
                if (inner instanceof org.quorate.policy.cluster.Primitive primitive) {
                    sum += primitive.remoteNode().map(guest -> priority(guest.running())).orElse(0);
                }
            }
        }
        return sum;
    }
}
