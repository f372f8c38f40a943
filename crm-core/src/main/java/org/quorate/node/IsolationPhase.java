package org.quorate.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.agent.AgentCall;
import org.quorate.membership.Incarnation;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.LeaseClock;
import org.quorate.node.LocalState.Leftover;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.Chains;
import org.quorate.node.isolation.IsolationScope;
import org.quorate.state.Owners;

/** Releases this node's resources when its lease has ended, without waiting for the cluster. */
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
        var held = step.state.holdings().in(scope);
        step.say("isolating resources=" + held + " why=\"" + why + "\"");
        step.state.actions().begun().forEach(action -> step.add(new NodeEffect.KillAction(action)));
        step.state.monitors().keySet().forEach(ticket -> step.add(new NodeEffect.CancelMonitor(ticket)));
        step.state.actions().questions().values()
                .forEach(asked -> step.add(new NodeEffect.Withdraw(asked.question())));
        var deadline = deadline(step);
        var chains = Chains.backwards(step.cluster().configuration(), held);
        var calls = chains.stream().map(chain -> calls(step, chain, scope)).filter(chain -> !chain.isEmpty())
                .toList();
        var left = new TreeSet<ResourceId>();
        calls.forEach(chain -> chain.forEach(call -> left.add(new ResourceId(call.resource()))));
        if (!calls.isEmpty()) {
            step.add(new NodeEffect.Isolate(calls, deadline));
        }
        var leftover = scope == IsolationScope.OWNED_BY_ANY_LIFE
                ? Leftover.NOTHING
                : step.state.self().leftover();
        step.state = step.state.withPhase(new Phase.Isolating(mine, left, intent, leftover))
                .withLease(LeaseClock.NONE)
                .withActions(LocalActions.NONE).withMonitors(new TreeMap<>()).withOutbox(Outbox.EMPTY);
        finishIfDone(step);
    }

    private static List<AgentCall> calls(NodeStep step, List<ResourceId> chain, IsolationScope scope) {
        var calls = new ArrayList<AgentCall>();
        for (var id : chain) {
            for (var task : step.state.holdings().releasingTasks(id, scope)) {
                Calls.forIsolation(step.state, id, task).ifPresent(calls::add);
            }
        }
        return calls;
    }

    /**
     * The deadline for the stops. They get a part of the isolation budget, and the rest is for killing. The
     * budget counts from the end of the lease, even if that was noticed late.
     */
    private static long deadline(NodeStep step) {
        var stopping = Owners.timings(step.cluster().configuration()).stopping();
        var lease = step.state.lease();
        var from = lease.mine().equals(step.mine())
                ? Math.min(step.now.bootNanos(), lease.untilBootNanos())
                : step.now.bootNanos();
        return from + stopping.toNanos();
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
        step.state = step.state
                .withPhase(new Phase.Joining(Incarnation.NONE, step.now.plus(holdOff(step.state))));
    }

    /** After an isolation, the node waits this long before it rejoins, so that the others can take over. */
    static Duration holdOff(LocalState state) {
        var timings = Owners.timings(state.cluster().configuration());
        return timings.lease().plus(timings.isolationBudget());
    }
}
