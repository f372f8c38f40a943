package org.quorate.node;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.HoldMachine.Effect;
import org.quorate.node.isolation.HoldMachine.Event;
import org.quorate.node.isolation.HoldMachine.Next;
import org.quorate.node.isolation.IsolationPlan;
import org.quorate.state.work.Work.Task;

/** Takes over what {@link HoldMachine} has decided, and turns that into effects of the node. */
final class HoldEffects {

    private HoldEffects() {}

    /** The pauses come first, because giving anything up can end the incarnation. */
    static void perform(NodeStep step, SortedMap<ResourceId, Next> changes) {
        var toPause = new TreeSet<ResourceId>();
        var toResume = new TreeSet<ResourceId>();
        var givenUp = new TreeMap<String, SortedSet<ResourceId>>();
        changes.forEach((id, next) -> {
            switch (next.effect()) {
                case Effect.Nothing _ -> {
                }
                case Effect.Pause _ -> toPause.add(id);
                case Effect.Resume _ -> toResume.add(id);
                case Effect.GiveUp(var why) -> givenUp.computeIfAbsent(why, _ -> new TreeSet<>()).add(id);
                case Effect.Stop _ -> throw new IllegalArgumentException("a stop needs its extent");
            }
        });
        var before = step.state;
        step.hold(step.holds().after(changes));
        pause(step, toPause);
        resume(step, toResume, before);
        givenUp.forEach((why, ids) -> IsolationPhase.release(step, ids, why));
    }

    /** A running probe would find the address gone. It is repeated later, or answered from the hold. */
    private static void pause(NodeStep step, SortedSet<ResourceId> ids) {
        if (ids.isEmpty()) {
            return;
        }
        step.say("pausing resources=" + ids + " why=\"no lease is held\"");
        step.begun().forEach((action, run) -> {
            if (run.isProbe() && ids.contains(run.resource())) {
                step.add(new NodeEffect.KillAction(action));
                step.state = step.state.withActions(step.state.actions().forget(action));
            }
        });
        ids.forEach(id -> step.add(new NodeEffect.Pause(id)));
    }

    /** @param paused the state before the resume, which gives a start the parameters that are in force */
    private static void resume(NodeStep step, SortedSet<ResourceId> ids, LocalState paused) {
        if (!ids.isEmpty()) {
            step.say("resuming resources=" + ids);
            step.add(new NodeEffect.Resume(ids.stream()
                    .map(id -> Calls.outsideTransition(paused, id, Task.START).orElseThrow()).toList()));
        }
    }

    /**
     * Begins to release those of the resources that the node still holds.
     *
     * @param defining has their definitions and their order
     */
    static void stop(NodeStep step, Set<ResourceId> ids, IsolationPlan.Extent extent, LocalState defining) {
        var holds = new TreeMap<>(step.holds().all());
        holds.keySet().retainAll(ids);
        var changes = HoldUpdates.changes(step, holds, Event.RELEASE);
        step.holds().runningOn().forEach((action, run) -> {
            var hold = holds.get(run.resource());
            if (!run.bringsDown() && hold != null
                    && hold.guard().hasDeadline()) {
                step.add(new NodeEffect.KillAction(action));
            }
        });
        byDeadline(changes).forEach((deadline, together) -> {
            var plan = IsolationPlan.of(defining.cluster().configuration(), together, extent,
                    (id, task) -> Calls.outsideTransition(defining, id, task));
            if (!plan.chains().isEmpty()) {
                step.add(new NodeEffect.Isolate(plan.chains(), deadline));
            }
            plan.uncallable().forEach(id -> step.add(new NodeEffect.Kill(id)));
        });
        step.hold(step.holds().after(changes));
    }

    /** Resources with the same deadline stop in order.  */
    private static Map<Long, SortedMap<ResourceId, Hold>> byDeadline(
            SortedMap<ResourceId, Next> changes) {
        var groups = new TreeMap<Long, SortedMap<ResourceId, Hold>>();
        changes.forEach((id, next) -> {
            if (next.effect() instanceof Effect.Stop(var killAt)) {
                groups.computeIfAbsent(killAt, _ -> new TreeMap<>()).put(id, next.hold().orElseThrow());
            }
        });
        return groups;
    }
}
