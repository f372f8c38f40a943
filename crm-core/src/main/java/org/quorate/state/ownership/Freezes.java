package org.quorate.state.ownership;

import java.time.Duration;
import org.quorate.membership.NodeName;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.RuleChange;

/**
 * The grace that a node has at least, while its cloud has announced a freeze of its machine
 * (docs/operate/clouds.md).
 */
public final class Freezes {

    private static final NodeTime GRACE = new NodeTime("#freeze", Graces.LONGEST, RuleChange.FREEZES);

    private Freezes() {}

    /** Zero if none is announced. */
    public static Duration grace(ClusterState state, NodeName node) {
        return GRACE.of(state, node);
    }

    public static boolean arePossible(ClusterState state) {
        return GRACE.isPossible(state);
    }

    public static Applied announced(ClusterState state, Command.FreezeAnnounced freeze) {
        return GRACE.set(state, freeze.node(), freeze.incarnation(), freeze.grace());
    }
}
