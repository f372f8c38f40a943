package org.quorate.node;

import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Presence;

/**
 * Runs a planned restart of the daemon (docs/design/leases.md). First it commits a longer deadline, which a
 * takeover must then wait for. Then it gives that deadline to the guardian and exits, while the resources
 * keep running.
 *
 * <p>It waits until all leftovers are resolved, because the longer deadline covers only this incarnation.
 */
final class Restarting {

    private Restarting() {}

    static void look(NodeStep turn) {
        if (!(turn.state.phase() instanceof Phase.In(var mine, var intent)) || intent != Intent.RESTART) {
            return;
        }
        var known = turn.cluster().nodes().get(turn.self());
        if (known == null || !known.incarnation().equals(mine) || !turn.holdsLease()
                || LeftoverProbes.goesOn(turn.state)) {
            return;
        }
        if (known.presence() == Presence.MEMBER) {
            turn.offer(new Command.NodeRestarting(turn.self(), mine, Command.NodeRestarting.WINDOW,
                    turn.now.wall()));
        } else if (known.presence() == Presence.RESTARTING && turn.state.actions().begun().isEmpty()) {
            if (turn.state.holdings().endsWithTheLease()) {
                turn.add(new NodeEffect.GuardUntil(deadline(turn)));
            }
            turn.state = turn.state.withPhase(new Phase.Away());
            turn.add(new NodeEffect.Exit("restarting; what runs here runs on"));
        }
    }

    private static long deadline(NodeStep turn) {
        return turn.state.lease().untilBootNanos()
                + Guard.untilKilling(turn.state).plus(Command.NodeRestarting.WINDOW).toNanos();
    }
}
