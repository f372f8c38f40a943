package org.quorate.node;

import java.time.Duration;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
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

    /** The time in which the log must give a resource back, once its probe is answered. */
    static final Duration LAST_CHANCE = Duration.ofSeconds(10);

    private Restarting() {}

    static void advance(NodeStep step) {
        answerLateProbes(step);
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

    /**
     * The new daemon answers a probe from the hold when the window is about to end. The last daemon left the
     * resource running, so that is what the log believes anyway, and its monitor will tell if it is wrong.
     * Only the window of a planned restart gives a hold an anchor beyond that of the present lease.
     */
    private static void answerLateProbes(NodeStep step) {
        if (!step.holdsLease() || step.state.actions().begun().isEmpty()) {
            return;
        }
        long base = step.holds().base();
        step.begun().forEach((action, run) -> step.holds().of(run.resource())
                .filter(hold -> run.isProbe() && hold.stage() == Hold.Stage.RUNNING && !hold.followsLease()
                        && hold.guard().hasDeadline() && hold.cap() > base
                        && hold.cap() - LAST_CHANCE.toNanos() <= base)
                .ifPresent(hold -> {
                    step.say("the probe is late, so it counts as running resource=" + run.resource());
                    var code = hold.holding() == Hold.Holding.START ? ExitCode.OK : ExitCode.PROMOTED;
                    Reports.actionEnded(step, new NodeEvent.ActionEnded(action,
                            new AgentOutcome.Exited(code, "", ""), Duration.ZERO));
                }));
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
