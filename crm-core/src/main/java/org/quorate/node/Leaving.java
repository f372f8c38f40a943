package org.quorate.node;

import java.time.Duration;
import java.time.Instant;
import org.quorate.model.Durations;
import org.quorate.model.OptionCatalog;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.IsolationScope;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Presence;

/**
 * Shuts a node down cleanly. It asks to leave, waits until its resources have moved, reports that and exits.
 * Without a lease it cannot ask. It then stops everything itself, and the others will declare it lost.
 */
final class Leaving {

    private static final Duration LONGEST = Duration.ofMinutes(20);

    private Leaving() {}

    static void advance(NodeStep step) {
        if (!(step.state.phase() instanceof Phase.In(var mine, var intent)) || intent != Intent.LEAVE) {
            return;
        }
        var known = step.cluster().nodes().get(step.self());
        if (known == null || !known.incarnation().equals(mine)) {
            return;
        }
        if (known.presence() == Presence.LEFT) {
            step.state = step.state.withPhase(new Phase.Gone());
            step.add(new NodeEffect.Exit("left the cluster cleanly"));
            return;
        }
        if (!step.holdsLease()) {
            IsolationPhase.begin(step, IsolationScope.EVERYTHING, "leaving, and no lease is held");
            return;
        }
        if (known.presence() == Presence.LEAVING
                && !step.now.wall().isBefore(escalation(step.state, known))) {
            IsolationPhase.begin(step, IsolationScope.EVERYTHING,
                    "leaving, and not everything was stopped within shutdown-escalation");
            return;
        }
        if (known.presence() == Presence.MEMBER) {
            step.offer(new Command.NodeLeaving(step.self(), mine, step.now.wall()));
        } else if (known.presence() == Presence.LEAVING && isIdle(step)) {
            step.offer(new Command.NodeLeft(step.self(), mine, step.now.wall()));
        }
    }

    /** The time at which a leaving node stops waiting for its resources to move or stop. */
    static Instant escalation(LocalState state, NodeStatus known) {
        var limit = OptionCatalog.property(state.cluster().configuration(), "shutdown-escalation");
        return known.since().plus(Durations.parse(limit).orElse(LONGEST));
    }

    private static boolean isIdle(NodeStep step) {
        var mine = step.mine();
        var progress = step.cluster().progress();
        return step.state.actions().begun().isEmpty() && step.state.holdings().here().isEmpty()
                && progress.transition().actions().stream().noneMatch(action -> !progress.hasEnded(action)
                        && ActionStarter.isFor(action.work(), step.self(), mine));
    }
}
