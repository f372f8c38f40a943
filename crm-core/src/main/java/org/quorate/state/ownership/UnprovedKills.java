package org.quorate.state.ownership;

import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.PossibleOwner;
import org.quorate.state.RuleChange;
import org.quorate.state.Terms;
import org.quorate.state.WatchdogKind;

/** Gives an instance that a kill would not end the next protection of its node (docs/design/terms.md). */
public final class UnprovedKills {

    private UnprovedKills() {}

    /**
     * The owner after its report that its terms would not end the instance. Until it confirms the terms of
     * its watchdog, no wait is long enough.
     *
     * @param basedOn the log index of the terms that it has examined
     */
    static PossibleOwner reported(ClusterState state, NodeStatus node, PossibleOwner owner, long basedOn) {
        if (owner.isolation() == Isolation.RESET) {
            // A monitor and an examination may both report the kill. Only a later one is about the watchdog.
            return owner.terms().changedAt() <= basedOn ? owner.isolatedBy(Isolation.NONE) : owner;
        }
        boolean restedOnAKill = owner.isolation() != Isolation.NONE
                && owner.terms().newest().map(Terms::guard).filter(guard -> guard.isEndedByKilling())
                        .isPresent();
        return restedOnAKill && RuleChange.EVIDENCE.isInForce(state)
                && Owners.isolationOf(state, node) == Isolation.WATCHDOG
                && node.traits().watchdog() != WatchdogKind.VIRTUAL
                        ? owner.isolatedBy(Isolation.RESET).waiting(PossibleOwner.FOR_EVER)
                        : owner.isolatedBy(Isolation.NONE);
    }
}
