package org.quorate.node;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.Incarnation;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.LeaseClock;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Hold.Holding;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.node.isolation.HoldRule;
import org.quorate.node.isolation.IsolationPlan;
import org.quorate.node.isolation.IsolationPlan.Extent;
import org.quorate.state.Activity;
import org.quorate.state.Guard;

/**
 * Releases what the node may no longer hold (docs/design/terms.md). The log cannot be told of such a stop.
 * So it ends the incarnation, and the next one reports all resources with its probes.
 */
final class IsolationPhase {

    private IsolationPhase() {}

    /** Pauses or releases the holds that are due, and releases those that were given to another node. */
    static void advance(NodeStep step) {
        if (step.state.phase() instanceof Phase.Gone || step.state.phase() instanceof Phase.Away) {
            return;
        }
        var known = step.cluster().nodes().get(step.self());
        boolean isCaughtUp = known != null && known.life().equals(step.state.self().life());
        var held = step.state.holdings();
        var due = new TreeMap<ResourceId, Hold>();
        var givenAway = new TreeMap<ResourceId, Hold>();
        step.holds().all().forEach((id, hold) -> {
            if (isCaughtUp && HoldRule.isGivenAway(held, id, hold)) {
                givenAway.put(id, hold);
            } else if (isDue(step, id, hold)) {
                due.put(id, hold);
            }
        });
        var toPause = new TreeMap<>(due);
        toPause.values().removeIf(hold -> !hold.isToBePaused() || hold.stage() == Stage.PAUSED);
        due.keySet().removeAll(toPause.keySet());
        PauseSteps.pause(step, toPause);
        release(step, givenAway, "the cluster has given them to another node");
        release(step, due, "no lease is held");
    }

    /** The guardian was first, so the hold is due now. Its pause tells whether the resource has survived. */
    static void closed(NodeStep step, ResourceId id) {
        if (step.state.phase() instanceof Phase.Gone || step.state.phase() instanceof Phase.Away) {
            return;
        }
        step.holds().of(id).filter(hold -> hold.stage() == Stage.RUNNING || hold.stage() == Stage.RESUMING)
                .ifPresent(hold -> {
                    var due = new TreeMap<>(Map.of(id, hold));
                    if (hold.isToBePaused()) {
                        PauseSteps.pause(step, due);
                    } else {
                        release(step, due, "the guardian has taken it down");
                    }
                });
    }

    /** Without a deadline nothing is stopped while a lease is held, or before its agent is known. */
    private static boolean isDue(NodeStep step, ResourceId id, Hold hold) {
        return step.times().dueAt(hold, step.holds().base()) <= step.now.bootNanos()
                && (hold.guard().hasDeadline() || hold.stage() == Stage.PAUSED
                        || (!step.holdsLease() && step.cluster().definition(id).isPresent()));
    }

    /** Releases resources, and ends the incarnation unless the log will learn of that anyway. */
    static void release(NodeStep step, SortedMap<ResourceId, Hold> holds, String why) {
        if (holds.isEmpty()) {
            return;
        }
        step.say("isolating resources=" + holds.keySet() + " why=\"" + why + "\"");
        if (step.state.phase() instanceof Phase.In(_, var intent)
                && holds.entrySet().stream()
                        .anyMatch(one -> isReported(step, one.getKey(), one.getValue()))) {
            endIncarnation(step);
            step.state = step.state.withPhase(rejoining(step, intent, holds));
        }
        var current = new TreeMap<>(step.holds().all());
        current.keySet().retainAll(holds.keySet());
        stop(step, current, Extent.OWNERSHIP);
    }

    /** Whether the log has, or may get, a report of this incarnation that the resource runs well. */
    private static boolean isReported(NodeStep step, ResourceId id, Hold hold) {
        return !hold.isHeldOver()
                || HoldUpdates.begun(step).values().stream().anyMatch(run -> run.resource().equals(id))
                || (hold.follows() == Hold.Follows.LEASE
                        && !(step.cluster().resource(id).on(step.self())
                                .activity() instanceof Activity.Failing));
    }

    /** The node was declared lost. With graces it keeps its holds, and asks for them as a new incarnation. */
    static void lost(NodeStep step, String why) {
        if (!(step.state.phase() instanceof Phase.In(_, var intent))) {
            return;
        }
        endIncarnation(step);
        var holds = step.cluster().hasGraces() ? new TreeMap<ResourceId, Hold>() : stoppable(step);
        step.say((step.cluster().hasGraces() ? "rejoining" : "isolating") + " resources="
                + step.holds().all().keySet() + " why=\"" + why + "\"");
        step.state = step.state.withPhase(rejoining(step, intent, holds));
        stop(step, holds, Extent.EVERYTHING);
    }

    /** A node that has something to ask for does not wait. */
    private static Phase rejoining(NodeStep step, LocalState.Intent intent,
            SortedMap<ResourceId, Hold> released) {
        boolean keepsSomething = step.cluster().hasGraces() && step.holds().all().entrySet().stream()
                .anyMatch(one -> !released.containsKey(one.getKey()) && !one.getValue().stage().isEnding());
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
        stop(step, holds, Extent.EVERYTHING);
    }

    static SortedMap<ResourceId, Hold> stoppable(NodeStep step) {
        var held = step.state.holdings();
        var holds = new TreeMap<>(step.holds().all());
        holds.entrySet().removeIf(one -> one.getValue().stage().isEnding()
                || (one.getValue().stage() == Stage.RUNNING
                        && (one.getValue().guard() == Guard.UNMANAGED || held.isLeftAlone(one.getKey()))));
        return holds;
    }

    /** With graces an operation runs on, and the next incarnation's probe waits behind it. */
    private static void endIncarnation(NodeStep step) {
        HoldUpdates.holdOver(step);
        var operations = HoldUpdates.begun(step);
        step.state.actions().begun().stream()
                .filter(action -> !step.cluster().hasGraces() || !operations.containsKey(action))
                .forEach(action -> step.add(new NodeEffect.KillAction(action)));
        step.state.monitors().keySet().forEach(ticket -> step.add(new NodeEffect.CancelMonitor(ticket)));
        step.state.actions().questions().values()
                .forEach(asked -> step.add(new NodeEffect.Withdraw(asked.question())));
        step.state = step.state.withLease(LeaseClock.NONE).withActions(LocalActions.NONE)
                .withMonitors(new TreeMap<>()).withOutbox(Outbox.EMPTY);
    }

    private static void stop(NodeStep step, SortedMap<ResourceId, Hold> holds, Extent extent) {
        stop(step, holds, extent, step.state);
    }

    /**
     * Resources with the same deadline stop in order. Without graces all have the earliest one.
     *
     * @param defining has their definitions and their order
     */
    static void stop(NodeStep step, SortedMap<ResourceId, Hold> holds, Extent extent, LocalState defining) {
        long earliest = holds.values().stream().mapToLong(hold -> deadline(step, hold)).min()
                .orElse(Hold.NEVER);
        long shared = earliest == Hold.NEVER ? step.times().stopDeadline(step.now.bootNanos()) : earliest;
        var byDeadline = new TreeMap<Long, SortedMap<ResourceId, Hold>>();
        var changed = new TreeMap<>(step.holds().all());
        holds.forEach((id, hold) -> {
            byDeadline.computeIfAbsent(step.cluster().hasGraces() ? deadline(step, hold) : shared,
                    _ -> new TreeMap<>()).put(id, hold);
            changed.put(id, hold.in(hold.stage() == Stage.PAUSED ? Stage.KILLED : Stage.RELEASING));
        });
        step.holds().runningOn().forEach((action, run) -> {
            var hold = holds.get(run.resource());
            if (step.cluster().hasGraces() && !run.bringsDown() && hold != null
                    && hold.guard().hasDeadline()) {
                step.add(new NodeEffect.KillAction(action));
            }
        });
        byDeadline.forEach((deadline, together) -> {
            var plan = IsolationPlan.of(defining.cluster().configuration(), together, extent,
                    (id, task) -> Calls.outsideTransition(defining, id, task));
            if (!plan.chains().isEmpty()) {
                step.add(new NodeEffect.Isolate(plan.chains(), deadline));
            }
            plan.uncallable().forEach(id -> step.add(new NodeEffect.Kill(id)));
        });
        step.hold(step.holds().with(changed));
    }

    /** What is paused is killed before its stop, which can then take its time. */
    private static long deadline(NodeStep step, Hold hold) {
        return hold.stage() == Stage.PAUSED
                ? Hold.NEVER
                : hold.killAt(step.holds().base());
    }

    static void killed(NodeStep step, ResourceId id) {
        step.holds().of(id).filter(hold -> hold.stage() == Stage.RELEASING)
                .ifPresent(hold -> step.hold(step.holds().with(id, hold.in(Stage.KILLED))));
    }

    /**
     * A release has ended. The watchdog's deadline stays until the log knows more, because the stop may have
     * failed. A demoted instance may run on.
     */
    static void isolated(NodeStep step, NodeEvent.Isolated isolated) {
        var id = isolated.resource();
        step.holds().of(id).filter(hold -> hold.stage().isEnding()).ifPresent(hold -> {
            step.say("isolated resource=" + id + " how=\"" + isolated.how() + "\"");
            if (!hold.isHeldOver() && step.state.phase() instanceof Phase.In) {
                // It was given back during its stop. Its next hold follows from the state.
                step.hold(step.holds().without(id));
            } else if (hold.guard() == Guard.WATCHDOG) {
                step.hold(step.holds().with(id, hold.in(Stage.RELEASED)));
            } else if (hold.holding() == Holding.PROMOTION
                    && !(step.state.phase() instanceof Phase.Isolating)) {
                step.hold(step.holds().with(id,
                        new Hold(Guard.KEEP, Holding.INSTANCE, Stage.RUNNING, hold.cap(),
                                Hold.Follows.NOTHING, Hold.Offsets.NONE)));
            } else {
                step.hold(step.holds().without(id));
            }
            step.noteChange();
        });
    }
}
