package org.quorate.policy.placement;

import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Task;
import org.quorate.policy.faults.FailCounts;
import org.quorate.state.work.Reason;

/**
 * Bans a resource from a node where it has failed migration-threshold times, until the failures are cleared.
 */
final class FailureThresholds {

    private final Cluster cluster;
    private final FailCounts counts;

    FailureThresholds(Cluster cluster) {
        this.cluster = cluster;
        counts = new FailCounts(cluster);
    }

    void apply() {
        var primitives = cluster.primitives();
        for (var node : cluster.nodes()) {
            if (hasFailures(node)) {
                primitives.forEach(primitive -> apply(primitive, node));
            }
        }
    }

    private static boolean hasFailures(Node node) {
        var after = node.attributes().tailMap("fail-count-");
        return !after.isEmpty() && after.firstKey().startsWith("fail-count-");
    }

    /** The instances of an anonymous clone are interchangeable, so the whole clone is banned. */
    private void apply(Primitive primitive, Node node) {
        if (!isToBeCleared(primitive, node) && isReached(primitive, node)) {
            var banned = primitive.is(Flag.UNIQUE) ? primitive : primitive.top();
            Bans.on(banned, node,
                    Reason.of(Reason.Kind.THRESHOLD, "resource", primitive.id(), "node", node.name(),
                            "failures", counts.effective(primitive, node).toString()));
        }
    }

    private boolean isToBeCleared(Primitive primitive, Node node) {
        return cluster.actions().find(primitive.key(Task.CLEAR_FAILCOUNT), node).isPresent();
    }

    /** Whether the fail count on the node has reached migration-threshold. */
    boolean isReached(ScheduledResource resource, Node node) {
        if (!(resource instanceof Primitive primitive) || primitive.migrationThreshold() == 0
                || primitive.status().isFailureIgnored()) {
            return false;
        }
        var count = counts.effective(primitive, node).value();
        return count > 0 && count >= primitive.migrationThreshold();
    }
}
