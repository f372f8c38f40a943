package org.quorate.node;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.HeldResources;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.node.isolation.HoldMachine;
import org.quorate.node.isolation.HoldMachine.Effect;
import org.quorate.node.isolation.HoldMachine.Event;
import org.quorate.node.isolation.HoldMachine.Input;
import org.quorate.node.isolation.HoldMachine.Next;
import org.quorate.node.isolation.HoldOutcome;
import org.quorate.node.isolation.HoldRule;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Gives {@link HoldMachine} its inputs: from the log, the lease, the clock and the executor. */
final class HoldUpdates {

    private HoldUpdates() {}

    /** Recomputes the holds of a member. With thousands of resources a mere renewal must not do that. */
    static void refresh(NodeStep step) {
        if (!(step.state.phase() instanceof Phase.In)) {
            return;
        }
        if (step.takeChange()) {
            followLog(step,
                    new HoldRule(step.state.holdings(), step.state.self().traits(), unpausable(step)));
        }
        var lease = step.state.lease();
        if (lease.mine().equals(step.mine()) && lease.untilBootNanos() != Long.MIN_VALUE) {
            step.hold(step.holds().at(step.times().base(lease.untilBootNanos())));
        } else if (step.holds().base() == GuardOrders.NO_BASE) {
            step.hold(step.holds().at(step.times().base(step.now.bootNanos())));
        }
    }

    private static void followLog(NodeStep step, HoldRule rule) {
        var held = step.state.holdings();
        var here = held.here();
        var now = moment(step, step.holds().base());
        var holds = new TreeMap<ResourceId, Hold>();
        step.holds().all().forEach((id, hold) -> {
            var input = hold.isHeldOver()
                    ? ofHeldOver(held, id, hold, rule)
                    : Optional.<Input>of(
                            here.contains(id) ? new HoldMachine.Granted(rule.terms(id)) : Event.ENDED);
            input.map(said -> HoldMachine.next(hold, said, now).hold()).orElse(Optional.of(hold))
                    .ifPresent(next -> holds.put(id, next));
        });
        here.forEach(id -> holds.computeIfAbsent(id, _ -> Hold.taken(rule.terms(id))));
        step.hold(step.holds().with(holds));
    }

    private static Optional<Input> ofHeldOver(HeldResources held, ResourceId id, Hold hold, HoldRule rule) {
        return switch (HoldOutcome.of(held, id, hold)) {
            case GIVEN_BACK -> Optional.of(new HoldMachine.Granted(rule.terms(id)));
            case ENDED -> Optional.of(Event.ENDED);
            case UNDECIDED -> held.started().contains(id) ? Optional.of(Event.FOUND) : Optional.empty();
        };
    }

    /**
     * A resource is stopped while an action changes it, and after that has failed, because nobody knows what
     * a thaw would wake. The log may learn of the failure much later, or never.
     */
    private static Set<ResourceId> unpausable(NodeStep step) {
        if (step.state.self().pausing() == LocalState.Pausing.IMPOSSIBLE) {
            return step.state.holdings().here();
        }
        var actions = step.state.actions();
        return Stream.of(actions.begun(), actions.failed()).flatMap(ids -> step.runs(ids).values().stream())
                .filter(run -> run.task() != Task.MONITOR).map(Run::resource)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Pauses or releases the holds that are due, and releases those that were given to another node. */
    static void meetDeadlines(NodeStep step) {
        if (hasExited(step)) {
            return;
        }
        var known = step.cluster().nodes().get(step.self());
        boolean isCaughtUp = known != null && known.life().equals(step.state.self().life());
        var held = step.state.holdings();
        var now = moment(step, step.holds().base());
        var changes = new TreeMap<ResourceId, Next>();
        step.holds().all().forEach((id, hold) -> {
            var givenAway = isCaughtUp ? HoldOutcome.givenAway(held, id, hold) : Optional.<Event>empty();
            givenAway.flatMap(event -> withEffect(hold, event, now))
                    .or(() -> withEffect(hold, Event.TIME_PASSED, now)
                            .filter(_ -> !awaitsAgent(step, id, hold)))
                    .ifPresent(next -> changes.put(id, next));
        });
        HoldEffects.perform(step, changes);
    }

    private static Optional<Next> withEffect(Hold hold, Event event, HoldMachine.Moment now) {
        return Optional.of(HoldMachine.next(hold, event, now))
                .filter(next -> !next.effect().equals(Effect.NOTHING));
    }

    /** A new daemon may not know the agent yet. It would have to kill what is owed an orderly stop. */
    private static boolean awaitsAgent(NodeStep step, ResourceId id, Hold hold) {
        return !hold.guard().hasDeadline() && hold.stage() != Stage.PAUSED
                && step.cluster().definition(id).isEmpty();
    }

    /**
     * Resumes what this incarnation holds, as soon as it has a lease. That is a claim: the guardian gets its
     * orders first.
     */
    static void resume(NodeStep step) {
        if (!step.holdsLease()) {
            return;
        }
        var changes = changes(step, step.holds().all(), Event.LEASE_HELD);
        if (changes.isEmpty()) {
            return;
        }
        var disowned = disowned(step, changes.keySet());
        var uncallable = new TreeSet<>(changes.keySet());
        uncallable.removeIf(id -> Calls.outsideTransition(step.state, id, Task.START).isPresent());
        if (!disowned.isEmpty()) {
            IsolationPhase.release(step, disowned, "they were reported as stopped, so they may not resume");
        } else if (!uncallable.isEmpty()) {
            IsolationPhase.release(step, uncallable, "their agents cannot be called to resume them");
        } else {
            HoldEffects.perform(step, changes);
        }
    }

    /** Those of which this node is no possible owner, or will be none once its probe's result is agreed. */
    private static SortedSet<ResourceId> disowned(NodeStep step, Set<ResourceId> ids) {
        var cluster = step.cluster();
        var foundStopped = step.runs(step.state.actions().succeeded()).values().stream().filter(Run::isProbe)
                .map(Run::resource).collect(Collectors.toSet());
        var disowned = new TreeSet<>(ids);
        disowned.removeIf(id -> !foundStopped.contains(id)
                && cluster.resource(id).owners().stream()
                        .anyMatch(owner -> owner.node().equals(step.self())));
        return disowned;
    }

    /** Passes on what the executor or the guardian has done with a resource. */
    static void tell(NodeStep step, ResourceId id, Event event) {
        step.holds().of(id).filter(_ -> !hasExited(step)).ifPresent(hold -> {
            var changes = changes(step, Map.of(id, hold), event);
            if (!changes.isEmpty()) {
                step.noteChange();
                HoldEffects.perform(step, changes);
            }
        });
    }

    static void isolated(NodeStep step, NodeEvent.Isolated isolated) {
        if (step.holds().of(isolated.resource()).filter(hold -> hold.stage().isEnding()).isPresent()) {
            step.say("isolated resource=" + isolated.resource() + " how=\"" + isolated.how() + "\"");
        }
        tell(step, isolated.resource(), Event.RELEASED);
    }

    /** Takes over the holds of the previous daemon, in this daemon's first step. */
    static void inherit(NodeStep step) {
        var orders = step.state.self().inheritance().orders();
        if (orders.holds().isEmpty()) {
            return;
        }
        var paused = step.state.self().inheritance().paused();
        var now = moment(step, orders.base());
        var changes = new TreeMap<ResourceId, Next>();
        orders.holds().forEach((id, written) -> changes.put(id, HoldMachine.next(written,
                paused.contains(id) ? Event.INHERITED_WITH_A_PAUSE : Event.INHERITED, now)));
        step.state = step.state.withoutInheritance();
        HoldEffects.perform(step, changes);
    }

    /** Freezes the deadlines at the end of an incarnation, and keeps what the next one needs to know. */
    static void holdOver(NodeStep step) {
        refresh(step);
        var before = step.holds();
        var holds = before.after(changes(step, before.all(), Event.INCARNATION_ENDED)).all();
        var parameters = new TreeMap<>(before.parameters());
        parameters.putAll(step.state.actions().started());
        var runningOn = new TreeMap<>(before.runningOn());
        step.begun().forEach((id, run) -> {
            if (!run.isRecurring()) {
                runningOn.put(id, run);
            }
        });
        step.hold(new NodeHolds(GuardOrders.NO_BASE, holds, parameters, runningOn, new Examination.None()));
    }

    /** What the event does to each of the holds, leaving out those that ignore it. */
    static SortedMap<ResourceId, Next> changes(NodeStep step, Map<ResourceId, Hold> holds, Event event) {
        var now = moment(step, step.holds().base());
        var changes = new TreeMap<ResourceId, Next>();
        holds.forEach((id, hold) -> {
            var next = HoldMachine.next(hold, event, now);
            if (!next.effect().equals(Effect.NOTHING) || !next.hold().equals(Optional.of(hold))) {
                changes.put(id, next);
            }
        });
        return changes;
    }

    private static HoldMachine.Moment moment(NodeStep step, long base) {
        return new HoldMachine.Moment(step.now.bootNanos(), base, step.times(), step.holdsLease(),
                step.state.phase() instanceof Phase.Isolating);
    }

    private static boolean hasExited(NodeStep step) {
        return step.state.phase() instanceof Phase.Gone || step.state.phase() instanceof Phase.Away;
    }
}
