package org.quorate.node;

import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.Hold;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Presence;

/**
 * Runs a planned restart of the daemon (docs/design/leases.md). First it commits a longer deadline, which a
 * takeover must then wait for. Then it gives that deadline to the guardian and exits, while the resources
 * keep running.
 *
 * <p>It waits until no deadline of an earlier incarnation runs, because the longer one covers only this one.
 */
final class Restarting {

    private Restarting() {}

    static void advance(NodeStep step) {
        if (step.state.phase() instanceof Phase.Joining joining && joining.intent() == Intent.RESTART
                && !step.holds().isReleasing() && step.state.stopgap().filter(Stopgap::isBusy).isEmpty()) {
            exit(step);
        }
        if (!(step.state.phase() instanceof Phase.In(var mine, var intent)) || intent != Intent.RESTART) {
            return;
        }
        var known = step.cluster().nodes().get(step.self());
        if (known == null || !known.incarnation().equals(mine) || !step.holdsLease()
                || step.holds().all().values().stream().anyMatch(Restarting::isUnsettled)) {
            return;
        }
        if (known.presence() == Presence.MEMBER) {
            step.offer(new Command.NodeRestarting(step.self(), mine, Command.NodeRestarting.WINDOW,
                    step.now.wall()));
        } else if (known.presence() == Presence.RESTARTING && step.state.actions().begun().isEmpty()
                && !Leaving.awaitsTerms(step)) {
            step.hold(step.holds().at(step.holds().base() + Command.NodeRestarting.WINDOW.toNanos()));
            exit(step);
        }
    }

    private static boolean isUnsettled(Hold hold) {
        return hold.stage() != Hold.Stage.RELEASED
                && (hold.stage() != Hold.Stage.RUNNING || (hold.isHeldOver() && hold.guard().hasDeadline()));
    }

    private static void exit(NodeStep step) {
        step.state = step.state.withPhase(new Phase.Away());
        step.add(NodeEffect.Exit.FOR_RESTART);
    }
}
