package org.quorate.api.routes;

import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.UUID;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/** Builds a command that changes a node's transient attributes, in a form that all nodes can read. */
public final class AttributeChange {

    private AttributeChange() {}

    /**
     * While a node of an older version remains, the command carries no incarnation and no delay.
     *
     * @param values empty ones are removed
     * @param delay the dampening: how long the values must be stable on all nodes before they take effect
     */
    public static Command of(ClusterState state, NodeName node, SortedMap<String, String> values,
            Duration delay, Instant now) {
        var key = UUID.randomUUID().toString();
        var status = state.nodes().get(node);
        return status == null || !knowsLives(state)
                ? new Command.SetAttributes(key, node, values, now)
                : new Command.SetAttributes(key, node, status.incarnation(), values, delay, now);
    }

    private static boolean knowsLives(ClusterState state) {
        return state.nodes().values().stream().allMatch(node -> node.traits().featureLevel() >= 2);
    }
}
