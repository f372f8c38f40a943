package org.quorate.dc;

import java.util.Map;
import java.util.Set;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;

/**
 * A restricted arbiter is never the DC. It hands the leadership of the log to a data node, but it cannot
 * while only it hears all of them. The first data node by name decides meanwhile.
 */
public final class Deputy {

    private Deputy() {}

    /** Who leads, as far as deciding is concerned. */
    public static Leadership office(Leadership ofLog, NodeName self, Set<NodeName> restricted,
            ClusterState state) {
        return switch (ofLog) {
            case Leadership.Leads(var term) when restricted.contains(self) -> deputy(state, self, term);
            case Leadership.Follows(var leader, var term) when restricted.contains(leader) ->
                deputy(state, self, term);
            default -> ofLog;
        };
    }

    private static Leadership deputy(ClusterState state, NodeName self, long term) {
        return state.nodes().entrySet().stream()
                .filter(node -> node.getValue().presence() == NodeStatus.Presence.MEMBER
                        && node.getValue().traits().kind() == NodeStatus.Kind.NODE)
                .map(Map.Entry::getKey).findFirst()
                .<Leadership>map(node -> node.equals(self)
                        ? new Leadership.Leads(term)
                        : new Leadership.Follows(node, term))
                .orElseGet(Leadership.NoLeader::new);
    }

    /** The nodes that this one must not hand the leadership to. A deputy has none to hand over. */
    public static Set<NodeName> barred(Leadership ofLog, Set<NodeName> restricted, ClusterState state) {
        return restricted.isEmpty() || ofLog instanceof Leadership.Leads
                ? restricted
                : state.nodes().keySet();
    }
}
