package org.quorate.daemon.loop;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.api.control.NoQuorumView;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Boot;
import org.quorate.state.ClusterState;

/**
 * Records since when this node has had no quorum, and which resources it has released. The log learns of
 * those only later. Immutable.
 *
 * @param lostAt when its lease ended; empty while it holds one, and before the first
 * @param was the incarnation that released the resources
 * @param letGo how each resource was released, as text
 */
public record QuorumLossRecord(Optional<Instant> lostAt, Incarnation was, Map<ResourceId, String> letGo) {

    public static final QuorumLossRecord NONE = new QuorumLossRecord(Optional.empty(), Incarnation.NONE,
            Map.of());

    /** The text with which isolation reports that a resource was demoted and keeps running. */
    static final String DEMOTED = "demoted";

    /** Identifies this daemon: its node, its run, and the machine's boot. */
    public record Self(NodeName node, String life, Boot boot) {}

    public QuorumLossRecord {
        letGo = Map.copyOf(letGo);
    }

    public QuorumLossRecord lost(Instant at) {
        return new QuorumLossRecord(Optional.of(at), was, letGo);
    }

    /** The lease is held again. The node has rejoined, so the log knows what it released. */
    public QuorumLossRecord held() {
        return lostAt.isEmpty() ? this : new QuorumLossRecord(Optional.empty(), was, letGo);
    }

    public QuorumLossRecord letGo(Incarnation mine, ResourceId resource, String how) {
        var changed = new TreeMap<ResourceId, String>(mine.equals(was) ? letGo : Map.of());
        changed.put(resource, how);
        return new QuorumLossRecord(lostAt, mine, changed);
    }

    public QuorumLossRecord resumed(ResourceId resource) {
        var changed = new TreeMap<>(letGo);
        changed.remove(resource);
        return new QuorumLossRecord(lostAt, was, changed);
    }

    /** The last agreed state, corrected by this node's local knowledge. */
    public NoQuorumView of(ClusterState agreed, Self self) {
        var since = lostAt.orElseGet(() -> NoQuorumView.newest(agreed));
        var status = agreed.nodes().get(self.node());
        if (status == null) {
            return new NoQuorumView(since, agreed, NoQuorumView.Itself.KNOWN);
        }
        if (status.life().equals(self.life())) {
            return status.incarnation().equals(was)
                    ? new NoQuorumView(since, corrected(agreed, self.node()), NoQuorumView.Itself.KNOWN,
                            letGo)
                    : new NoQuorumView(since, agreed, NoQuorumView.Itself.KNOWN);
        }
        return self.boot().differsFrom(status.traits().boot())
                ? new NoQuorumView(since, emptied(agreed, self.node()), NoQuorumView.Itself.KNOWN)
                : new NoQuorumView(since, agreed, NoQuorumView.Itself.AS_LAST_KNOWN);
    }

    private ClusterState corrected(ClusterState agreed, NodeName node) {
        var state = agreed;
        for (var each : letGo.entrySet()) {
            state = known(state, each.getKey(), node, each.getValue().equals(DEMOTED)
                    ? new Activity.Active(Role.UNPROMOTED)
                    : new Activity.Inactive());
        }
        return state;
    }

    /** Marks everything as stopped that ran here before the last reboot. */
    private static ClusterState emptied(ClusterState agreed, NodeName node) {
        var state = agreed;
        for (var each : agreed.resources().entrySet()) {
            if (each.getValue().nodes().containsKey(node)) {
                state = known(state, each.getKey(), node, new Activity.Inactive());
            }
        }
        return state;
    }

    private static ClusterState known(ClusterState state, ResourceId id, NodeName node, Activity activity) {
        var status = state.resource(id);
        return state.with(id, status.with(node, status.on(node).withActivity(activity)));
    }
}
