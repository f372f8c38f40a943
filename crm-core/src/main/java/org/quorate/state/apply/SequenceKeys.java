package org.quorate.state.apply;

import java.util.ArrayList;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.RecentKeys;

/**
 * Before {@link RuleChange#EVIDENCE} the number of a monitor's last change stood among the idempotence keys.
 * It takes the place of a request's key there, so old entries must go on putting it there.
 */
final class SequenceKeys {

    private SequenceKeys() {}

    /** An operator's key may have the same prefix. Without a valid number it counts as 0. */
    static long last(ClusterState state, NodeName node, ResourceId resource, String operation) {
        var prefix = prefix(state, node, resource, operation);
        return state.keys().keys().stream().filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length())).filter(text -> text.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong).max().orElse(0);
    }

    static ClusterState with(ClusterState state, Command.MonitorChanged changed) {
        var prefix = prefix(state, changed.node(), changed.resource(), changed.operation());
        var keys = new ArrayList<>(state.keys().keys());
        keys.removeIf(key -> key.startsWith(prefix));
        keys.add(prefix + changed.sequence());
        return state.withKeys(new RecentKeys(keys));
    }

    /** A change that was sent twice must count once also if the level rises between the two. */
    static ClusterState movedToMonitors(ClusterState state) {
        var resources = new TreeMap<>(state.resources());
        resources.replaceAll((id, before) -> {
            var status = before;
            for (var node : before.nodes().keySet()) {
                for (var operation : before.on(node).operations().keySet()) {
                    long sequence = last(state, node, id, operation);
                    if (sequence > 0) {
                        status = status.with(node, status.on(node).withSequence(operation, sequence));
                    }
                }
            }
            return status;
        });
        return state.withResources(resources);
    }

    private static String prefix(ClusterState state, NodeName node, ResourceId resource, String operation) {
        return "monitor/" + node + "/" + state.incarnation(node) + "/" + resource + "/" + operation + "/";
    }
}
