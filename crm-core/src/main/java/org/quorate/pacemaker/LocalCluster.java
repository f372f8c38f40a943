package org.quorate.pacemaker;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32;
import org.quorate.membership.NodeName;
import org.quorate.model.text.Numbers;
import org.quorate.model.text.Suggestion;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;

/**
 * The cluster as seen from the node on which a command runs.
 *
 * @param dc the name of the DC; empty if none is known
 * @param quorum whether this node is in the quorate partition
 * @param unclean lost nodes in their grace, or that may still run a resource that only fencing ends
 */
public record LocalCluster(ClusterState state, NodeName self, String dc, Quorum quorum, Set<NodeName> unclean,
        Instant now) {

    /** Whether this node is in contact with a majority of voters. */
    public enum Quorum {
        HELD, LOST
    }

    /** The nodes that can run resources, by name. Arbiters and removed nodes are left out. */
    List<NodeName> nodes() {
        var nodes = new TreeSet<NodeName>();
        state.configuration().nodes().forEach(node -> nodes.add(node.name()));
        state.nodes().forEach((name, status) -> {
            if (status.isMember() || state.voters().allow(name) || state.voters().awaited(name).isPresent()) {
                nodes.add(name);
            }
        });
        nodes.removeIf(this::isArbiter);
        return new ArrayList<>(nodes);
    }

    private boolean isArbiter(NodeName node) {
        var status = state.nodes().get(node);
        return status != null && status.traits().kind() == NodeStatus.Kind.ARBITER;
    }

    boolean isMember(NodeName node) {
        var status = state.nodes().get(node);
        return status != null && status.isMember();
    }

    /** Whether a member is in this node's partition. Without quorum the log's word on others is stale. */
    boolean isReachable(NodeName node) {
        return isMember(node) && (quorum == Quorum.HELD || node.equals(self));
    }

    /** The node of that name, ignoring case. */
    NodeName node(String name) {
        return nodes().stream().filter(node -> node.value().equalsIgnoreCase(name)).findFirst()
                .orElseThrow(() -> new Refused(CrmExit.NO_SUCH, "there is no node '" + name + "'"
                        + Suggestion.hint(name, nodes().stream().map(NodeName::value).toList())));
    }

    /** The node's number in an imported configuration, else that of {@link #number}. */
    long id(NodeName node) {
        return state.configuration().node(node).flatMap(entry -> entry.extras().attribute("id"))
                .filter(id -> Numbers.isWhole(id, 10)).map(Long::valueOf).orElseGet(() -> number(node));
    }

    /** A numeric node id, derived from the name. Agents use it, for example, as a reservation key. */
    static long number(NodeName node) {
        var sum = new CRC32();
        sum.update(node.value().getBytes(java.nio.charset.StandardCharsets.UTF_8));
        return Math.max(1, sum.getValue() & Integer.MAX_VALUE);
    }
}
