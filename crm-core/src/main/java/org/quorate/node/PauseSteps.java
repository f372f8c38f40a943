package org.quorate.node;

import java.util.ArrayList;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.agent.AgentCall;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.state.Work.Task;

/** Pauses resources when their grace is over, and resumes them (docs/design/terms.md). */
final class PauseSteps {

    private PauseSteps() {}

    /** A running probe would find the address gone. It is repeated later, or answered from the hold. */
    static void pause(NodeStep step, SortedMap<ResourceId, Hold> holds) {
        if (holds.isEmpty()) {
            return;
        }
        step.say("pausing resources=" + holds.keySet() + " why=\"no lease is held\"");
        HoldUpdates.begun(step).forEach((action, run) -> {
            if (run.isProbe() && holds.containsKey(run.resource())) {
                step.add(new NodeEffect.KillAction(action));
                step.state = step.state.withActions(step.state.actions().forget(action));
            }
        });
        var changed = new TreeMap<>(step.holds().all());
        holds.forEach((id, hold) -> {
            changed.put(id, hold.in(Stage.PAUSING));
            step.add(new NodeEffect.Pause(id));
        });
        step.hold(step.holds().with(changed));
    }

    static void paused(NodeStep step, NodeEvent.Paused paused) {
        var id = paused.resource();
        step.holds().of(id).filter(hold -> hold.stage() == Stage.PAUSING).ifPresent(hold -> {
            step.hold(step.holds().with(id, hold.in(Stage.PAUSED)));
            step.noteChange();
            if (!paused.isCertain()) {
                IsolationPhase.release(step, new TreeMap<>(Map.of(id, hold)), "the pause was not certain");
            }
        });
    }

    /**
     * Resumes what this incarnation holds, as soon as it has a lease. That is a claim: the guardian gets its
     * orders first.
     */
    static void resume(NodeStep step) {
        if (!step.holdsLease() || step.holds().all().values().stream().noneMatch(PauseSteps::isToBeResumed)) {
            return;
        }
        var starts = new ArrayList<AgentCall>();
        var changed = new TreeMap<>(step.holds().all());
        var uncallable = new TreeMap<ResourceId, Hold>();
        step.holds().all().forEach((id, hold) -> {
            if (isToBeResumed(hold)) {
                Calls.outsideTransition(step.state, id, Task.START).ifPresentOrElse(starts::add,
                        () -> uncallable.put(id, hold));
                changed.put(id, hold.in(Stage.RESUMING));
            }
        });
        if (!uncallable.isEmpty()) {
            IsolationPhase.release(step, uncallable, "their agents cannot be called to resume them");
            return;
        }
        step.hold(step.holds().with(changed));
        step.say("resuming resources=" + starts.stream().map(AgentCall::resource).toList());
        step.add(new NodeEffect.Resume(starts));
    }

    /** Whether this incarnation has paused a resource that does not run again yet. */
    static boolean areUnderWay(NodeStep step) {
        return step.holds().all().values().stream().anyMatch(hold -> !hold.isHeldOver()
                && hold.stage() != Stage.RUNNING && !hold.stage().isEnding());
    }

    private static boolean isToBeResumed(Hold hold) {
        return hold.stage() == Stage.PAUSED && !hold.isHeldOver();
    }

    static void resumed(NodeStep step, NodeEvent.Resumed resumed) {
        var id = resumed.resource();
        step.holds().of(id).filter(hold -> hold.stage() == Stage.RESUMING).ifPresent(hold -> {
            step.hold(step.holds().with(id, hold.in(Stage.RUNNING)));
            step.noteChange();
            if (!resumed.runs()) {
                IsolationPhase.release(step, new TreeMap<>(Map.of(id, hold)), "it could not be resumed");
            }
        });
    }
}
