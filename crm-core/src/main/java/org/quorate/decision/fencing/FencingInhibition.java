package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Maintenance;

/**
 * When a node of a pair holds its fire although it has a device (docs/design/pair.md). A silent peer may be
 * healthy, and the only node that serves.
 */
public final class FencingInhibition {

    private FencingInhibition() {}

    /** Why this node does not shoot its peer; empty if it may. */
    public static Optional<String> reason(ClusterState state, NodeName self, NodeName peer, Instant now) {
        if (Maintenance.shields(state, peer, now)) {
            return Optional
                    .of(peer + " is not fenced during maintenance, or while it has unmanaged resources");
        }
        if (Maintenance.shields(state, self, now)) {
            return Optional.of(
                    self + " fences nobody during maintenance, or while it has unmanaged resources");
        }
        return FenceOrders.facts(state, self).isOn("standby")
                ? Optional.of(self + " fences nobody in standby, because it would take nothing over")
                : Optional.empty();
    }
}
