package org.quorate.node;

import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.IsolationTimes;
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

    static void advance(NodeStep step) {
        if (!(step.state.phase() instanceof Phase.In(var mine, var intent)) || intent != Intent.RESTART) {
            return;
        }
        var known = step.cluster().nodes().get(step.self());
        if (known == null || !known.incarnation().equals(mine) || !step.holdsLease()
                || LeftoverProbes.arePending(step.state)) {
            return;
        }
        if (known.presence() == Presence.MEMBER) {
            step.offer(new Command.NodeRestarting(step.self(), mine, Command.NodeRestarting.WINDOW,
                    step.now.wall()));
        } else if (known.presence() == Presence.RESTARTING && step.state.actions().begun().isEmpty()) {
            if (step.state.holdings().endsWithTheLease()) {
                step.add(new NodeEffect.GuardUntil(deadline(step)));
            }
            step.state = step.state.withPhase(new Phase.Away());
            step.add(new NodeEffect.Exit("restarting; resources keep running"));
        }
    }

    private static long deadline(NodeStep step) {
        long leaseEnd = step.state.lease().untilBootNanos();
        return IsolationTimes.killDeadline(step.cluster().configuration(), leaseEnd)
                + Command.NodeRestarting.WINDOW.toNanos();
    }
}
