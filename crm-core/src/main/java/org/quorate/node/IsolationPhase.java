package org.quorate.node;

import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.Incarnation;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.LeaseClock;
import org.quorate.node.LocalState.Leftover;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.IsolationPlan;
import org.quorate.node.isolation.IsolationScope;
import org.quorate.node.isolation.IsolationTimes;

/**
 * Connects the node controller to the rules in {@code node.isolation}. It enters and leaves
 * {@link Phase.Isolating}, and turns an {@link IsolationPlan} into effects.
 */
final class IsolationPhase {

    private IsolationPhase() {}

    /** Begins an isolation if the node holds an at-most-one resource without a lease. */
    static void advance(NodeStep step) {
        if (step.state.phase() instanceof Phase.In && !step.holdsLease()
                && step.state.holdings().endsWithTheLease()) {
            begin(step, IsolationScope.OWNED, "no lease is held");
        }
    }

    static void begin(NodeStep step, IsolationScope scope, String why) {
        if (!(step.state.phase() instanceof Phase.In(var mine, var intent))) {
            return;
        }
        var plan = IsolationPlan.of(step.state.holdings(), scope,
                (id, task) -> Calls.forIsolation(step.state, id, task));
        step.say("isolating resources=" + plan.held() + " why=\"" + why + "\"");
        step.state.actions().begun().forEach(action -> step.add(new NodeEffect.KillAction(action)));
        step.state.monitors().keySet().forEach(ticket -> step.add(new NodeEffect.CancelMonitor(ticket)));
        step.state.actions().questions().values()
                .forEach(asked -> step.add(new NodeEffect.Withdraw(asked.question())));
        if (!plan.chains().isEmpty()) {
            step.add(new NodeEffect.Isolate(plan.chains(), deadline(step)));
        }
        var leftover = scope == IsolationScope.OWNED_BY_ANY_LIFE
                ? Leftover.NOTHING
                : step.state.self().leftover();
        step.state = step.state.withPhase(new Phase.Isolating(mine, plan.awaited(), intent, leftover))
                .withLease(LeaseClock.NONE)
                .withActions(LocalActions.NONE).withMonitors(new TreeMap<>()).withOutbox(Outbox.EMPTY);
        finishIfDone(step);
    }

    private static long deadline(NodeStep step) {
        var lease = step.state.lease();
        long now = step.now.bootNanos();
        long leaseEnd = lease.mine().equals(step.mine()) ? lease.untilBootNanos() : now;
        return IsolationTimes.stopDeadline(step.cluster().configuration(), leaseEnd, now);
    }

    static void isolated(NodeStep step, NodeEvent.Isolated isolated) {
        if (!(step.state.phase() instanceof Phase.Isolating(var was, var left, var intent, var leftover))) {
            return;
        }
        var remaining = new TreeSet<>(left);
        remaining.remove(isolated.resource());
        step.say("isolated resource=" + isolated.resource() + " how=\"" + isolated.how() + "\"");
        step.state = step.state.withPhase(new Phase.Isolating(was, remaining, intent, leftover));
        finishIfDone(step);
    }

    private static void finishIfDone(NodeStep step) {
        if (!(step.state.phase() instanceof Phase.Isolating(_, var left, var intent, var leftover))
                || !left.isEmpty()) {
            return;
        }
        if (leftover == Leftover.NOTHING) {
            step.state = step.state.withoutLeftovers();
        }
        if (intent != Intent.STAY) {
            step.state = step.state.withPhase(new Phase.Gone());
            step.add(new NodeEffect.Exit("nothing runs here any more"));
            return;
        }
        var holdOff = IsolationTimes.holdOff(step.cluster().configuration());
        step.state = step.state.withPhase(new Phase.Joining(Incarnation.NONE, step.now.plus(holdOff)));
    }
}
