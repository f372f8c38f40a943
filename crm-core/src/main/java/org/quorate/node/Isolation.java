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
final class Isolation {

    private Isolation() {}

    /** Begins an isolation if the node holds an at-most-one resource without a lease. */
    static void look(NodeStep turn) {
        if (turn.state.phase() instanceof Phase.In && !turn.holdsLease()
                && turn.state.holdings().endsWithTheLease()) {
            begin(turn, IsolationScope.OWNED, "no lease is held");
        }
    }

    static void begin(NodeStep turn, IsolationScope scope, String why) {
        if (!(turn.state.phase() instanceof Phase.In(var mine, var intent))) {
            return;
        }
        var held = turn.state.holdings().in(scope);
        turn.say("isolating resources=" + held + " why=\"" + why + "\"");
        turn.state.actions().begun().forEach(action -> turn.add(new NodeEffect.KillAction(action)));
        turn.state.monitors().keySet().forEach(ticket -> turn.add(new NodeEffect.CancelMonitor(ticket)));
        turn.state.actions().questions().values()
                .forEach(asked -> turn.add(new NodeEffect.Withdraw(asked.question())));
        var deadline = deadline(turn);
        var chains = Chains.backwards(turn.cluster().configuration(), held);
        var calls = chains.stream().map(chain -> calls(turn, chain, scope)).filter(chain -> !chain.isEmpty())
                .toList();
        var left = new TreeSet<ResourceId>();
        calls.forEach(chain -> chain.forEach(call -> left.add(new ResourceId(call.resource()))));
        if (!calls.isEmpty()) {
            turn.add(new NodeEffect.Isolate(calls, deadline));
        }
        var leftover = scope == IsolationScope.OWNED_BY_ANY_LIFE
                ? Leftover.NOTHING
                : turn.state.self().leftover();
        turn.state = turn.state.withPhase(new Phase.Isolating(mine, left, intent, leftover))
                .withLease(LeaseClock.NONE)
                .withActions(LocalActions.NONE).withMonitors(new TreeMap<>()).withOutbox(Outbox.EMPTY);
        finishIfDone(turn);
    }

    private static List<AgentCall> calls(NodeStep turn, List<ResourceId> chain, IsolationScope scope) {
        var calls = new ArrayList<AgentCall>();
        for (var id : chain) {
            for (var task : turn.state.holdings().releasingTasks(id, scope)) {
                Calls.lettingGo(turn.state, id, task).ifPresent(calls::add);
            }
        }
        return calls;
    }

    /**
     * The deadline for the stops. They get a part of the isolation budget, and the rest is for killing. The
     * budget counts from the end of the lease, even if that was noticed late.
     */
    private static long deadline(NodeStep turn) {
        var stopping = Owners.timings(turn.cluster().configuration()).stopping();
        var lease = turn.state.lease();
        var from = lease.mine().equals(turn.mine())
                ? Math.min(turn.now.bootNanos(), lease.untilBootNanos())
                : turn.now.bootNanos();
        return from + stopping.toNanos();
    }

    static void isolated(NodeStep turn, NodeEvent.Isolated isolated) {
        if (!(turn.state.phase() instanceof Phase.Isolating(var was, var left, var intent, var leftover))) {
            return;
        }
        var remaining = new TreeSet<>(left);
        remaining.remove(isolated.resource());
        turn.say("isolated resource=" + isolated.resource() + " how=\"" + isolated.how() + "\"");
        turn.state = turn.state.withPhase(new Phase.Isolating(was, remaining, intent, leftover));
        finishIfDone(turn);
    }

    private static void finishIfDone(NodeStep turn) {
        if (!(turn.state.phase() instanceof Phase.Isolating(_, var left, var intent, var leftover))
                || !left.isEmpty()) {
            return;
        }
        if (leftover == Leftover.NOTHING) {
            turn.state = turn.state.withSurveyed();
        }
        if (intent != Intent.STAY) {
            turn.state = turn.state.withPhase(new Phase.Gone());
            turn.add(new NodeEffect.Exit("nothing runs here any more"));
            return;
        }
        turn.state = turn.state
                .withPhase(new Phase.Joining(Incarnation.NONE, turn.now.plus(holdOff(turn.state))));
    }

    /** After an isolation, the node waits this long before it rejoins, so that the others can take over. */
    static Duration holdOff(LocalState state) {
        var timings = Owners.timings(state.cluster().configuration());
        return timings.lease().plus(timings.isolationBudget());
    }
}
