package org.quorate.state.apply;

import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.RuleChange;
import org.quorate.state.ownership.FeatureLevel;

/** Applies the entries that raise the stored {@link FeatureLevel}. */
final class LevelChanges {

    private LevelChanges() {}

    static Applied raised(ClusterState state, Command.RaiseLevel raise) {
        if (state.position().level() >= raise.level()) {
            return Applied.duplicate(state);
        }
        var awaited = FeatureLevel.awaited(state);
        return awaited.isEmpty()
                ? Applied.relevant(SequenceKeys.movedToMonitors(state)
                        .withPosition(state.position().raisedTo(raise.level())))
                : Applied.refused(state, "feature level " + raise.level(), "needs an upgrade of " + awaited);
    }

    /** The entry of 0.2.0 and 0.3.0. */
    static Applied gracesTurnedOn(ClusterState state) {
        if (RuleChange.GRACES.isInForce(state)) {
            return Applied.duplicate(state);
        }
        return RuleChange.GRACES.isKnownToAll(state)
                ? Applied.relevant(state.withPosition(state.position().raisedTo(RuleChange.GRACES.level())))
                : Applied.refused(state, "graces", "need version 0.2.0 on every node");
    }
}
