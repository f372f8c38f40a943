package org.quorate.node;

import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.quorate.membership.Incarnation;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.LeaseClock;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.node.isolation.IsolationPlan.Extent;
import org.quorate.state.Activity;
import org.quorate.state.Guard;

/**
 * Releases what the node may no longer hold (docs/design/terms.md). The log cannot be told of such a stop.
 * So it ends the incarnation, and the next one reports all resources with its probes.
 */
final class IsolationPhase {

    private IsolationPhase() {}

    /** Releases resources, and ends the incarnation unless the log will learn of that anyway. */
    static void release(NodeStep step, SortedSet<ResourceId> ids, String why) {
        step.say("isolating resources=" + ids + " why=\"" + why + "\"");
        if (step.state.phase() instanceof Phase.In(_, var intent) && ids.stream()
                .anyMatch(id -> step.holds().of(id).filter(hold -> isReported(step, id, hold)).isPresent())) {
            endIncarnation(step);
            step.state = step.state.withPhase(rejoining(step, intent, ids));
        }
        HoldEffects.stop(step, ids, Extent.OWNERSHIP, step.state);
    }

    /** Whether the log has, or may get, a report of this incarnation that the resource runs well. */
    private static boolean isReported(NodeStep step, ResourceId id, Hold hold) {
        return !hold.isHeldOver()
                || step.begun().values().stream().anyMatch(run -> run.resource().equals(id))
                || (hold.followsLease()
                        && !(step.cluster().resource(id).on(step.self())
                                .activity() instanceof Activity.Failing));
    }

    /** The node was declared lost. It keeps its holds, and asks for them as a new incarnation. */
    static void lost(NodeStep step, String why) {
        if (!(step.state.phase() instanceof Phase.In(_, var intent))) {
            return;
        }
        endIncarnation(step);
        step.say("rejoining resources=" + step.holds().all().keySet() + " why=\"" + why + "\"");
        step.state = step.state.withPhase(rejoining(step, intent, Set.of()));
    }

    /** A node that has something to ask for does not wait. */
    private static Phase rejoining(NodeStep step, LocalState.Intent intent, Set<ResourceId> released) {
        boolean keepsSomething = step.holds().all().entrySet().stream()
                .anyMatch(one -> !released.contains(one.getKey()) && !one.getValue().stage().isEnding());
        long now = step.now.bootNanos();
        return new Phase.Joining(Incarnation.NONE,
                keepsSomething ? now : step.now.plus(step.times().holdOff()),
                intent, now);
    }

    /** Stops all that the cluster manages here, in order and without the log. The daemon then exits. */
    static void shutDown(NodeStep step, String why) {
        if (step.state.phase() instanceof Phase.In) {
            endIncarnation(step);
        }
        var holds = stoppable(step);
        step.say("isolating resources=" + holds.keySet() + " why=\"" + why + "\"");
        step.state = step.state.withPhase(new Phase.Isolating());
        HoldEffects.stop(step, holds.keySet(), Extent.EVERYTHING, step.state);
    }

    static SortedMap<ResourceId, Hold> stoppable(NodeStep step) {
        var held = step.state.holdings();
        var holds = new TreeMap<>(step.holds().all());
        holds.entrySet().removeIf(one -> one.getValue().stage().isEnding()
                || (one.getValue().stage() == Stage.RUNNING
                        && (one.getValue().guard() == Guard.UNMANAGED || held.isLeftAlone(one.getKey()))));
        return holds;
    }

    /** An operation runs on, and the next incarnation's probe waits behind it. */
    private static void endIncarnation(NodeStep step) {
        HoldUpdates.holdOver(step);
        var operations = step.begun();
        step.state.actions().begun().stream()
                .filter(action -> !operations.containsKey(action))
                .forEach(action -> step.add(new NodeEffect.KillAction(action)));
        step.state.monitors().keySet().forEach(ticket -> step.add(new NodeEffect.CancelMonitor(ticket)));
        step.state.actions().questions().values()
                .forEach(asked -> step.add(new NodeEffect.Withdraw(asked.question())));
        step.state = step.state.withLease(LeaseClock.NONE).withActions(LocalActions.NONE)
                .withMonitors(new TreeMap<>()).withOutbox(Outbox.EMPTY);
    }
}
