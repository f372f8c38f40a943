package org.quorate.daemon;

import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.rules.KillableAgents;
import org.quorate.state.ClusterState;

/** What status says on a node that cannot pause. */
final class PauseNote {

    private PauseNote() {}

    /** Empty if nothing would be paused on this node anyway. */
    static Optional<String> of(ClusterState state, NodeName self, String obstacle) {
        return state.resourceNodes().contains(self)
                && state.configuration().instances().stream().anyMatch(KillableAgents::isPausable)
                        ? Optional.of(self + " cannot pause resources, because " + obstacle
                                + ": it stops them when it loses the others")
                        : Optional.empty();
    }
}
