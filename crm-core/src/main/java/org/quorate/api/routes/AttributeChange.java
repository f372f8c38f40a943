package org.quorate.api.routes;

import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.UUID;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/** Builds a command that changes a node's transient attributes. */
public final class AttributeChange {

    private AttributeChange() {}

    /**
     * The command is tied to the node's incarnation, if the state knows the node.
     *
     * @param values empty ones are removed
     * @param delay the dampening: how long the values must be stable on all nodes before they take effect
     */
    public static Command of(ClusterState state, NodeName node, SortedMap<String, String> values,
            Duration delay, Instant now) {
        var key = UUID.randomUUID().toString();
        var status = state.nodes().get(node);
        return status == null
                ? new Command.SetAttributes(key, node, values, now)
                : new Command.SetAttributes(key, node, status.incarnation(), values, delay, now);
    }

}
