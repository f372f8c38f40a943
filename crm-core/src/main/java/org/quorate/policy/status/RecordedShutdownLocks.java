package org.quorate.policy.status;

import java.time.Duration;
import java.time.Instant;
import org.quorate.cib.Element;
import org.quorate.model.text.Durations;
import org.quorate.policy.actions.ResourceActions;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Task;
import org.quorate.state.work.Reason;

/** Reads shutdown locks. They tie a resource to a cleanly shut down node until they expire. */
final class RecordedShutdownLocks {

    private RecordedShutdownLocks() {}

    static void read(Cluster cluster, Primitive resource, Node node, Element entry) {
        var text = entry.attribute("shutdown-lock", "");
        if (!text.matches("[1-9]\\d{0,11}")) {
            return;
        }
        var since = Instant.ofEpochSecond(Long.parseLong(text));
        var limit = Durations.parse(cluster.options().value("shutdown-lock-limit")).orElse(Duration.ZERO);
        if (limit.isPositive() && cluster.now().isAfter(since.plus(limit))) {
            ResourceActions.require(cluster, resource, Task.LRM_DELETE, node,
                    Reason.of(Reason.Kind.NODE_LEAVING, "node", node.name()));
        } else {
            resource.status().lockTo(node);
        }
    }
}
