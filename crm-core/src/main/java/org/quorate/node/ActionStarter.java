package org.quorate.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agent.AgentOutcome;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.Hold;
import org.quorate.state.OpRecord;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;
import org.quorate.transition.Readiness;

/** Starts this node's actions of the adopted transition. */
final class ActionStarter {

    /** A probe of usual urgency waits while this many actions of the node are running or queued. */
    static final int MOST_BEGUN = 256;
    /** The rest is left to the next step, because no renewal reaches the guardian during one. */
    static final int MOST_PER_STEP = 16;

    private ActionStarter() {}

    static void advance(NodeStep step) {
        if (!(step.state.phase() instanceof Phase.In(var mine, _))
                || !FeatureLevel.allowsActions(step.cluster())) {
            return;
        }

        var actions = step.state.actions();
        var ready = Readiness.ready(step.cluster(), step.self(), mine, actions.succeeded(), actions.failed());

        // Nothing is brought up until what was paused runs again, because it may depend on that.
        // Nor while the guardian has too little time for what runs already.
        boolean isHeldBack = !ready.isEmpty()
                && (step.holds().isPausing() || TermsConfirmation.awaitsAllowance(step));
        int begun = 0;
        for (var action : urgentFirst(ready)) {
            if (hasRoom(step, action) && !step.state.actions().hasSeen(action.id())
                    && !(isHeldBack && bringsUp(action.work()))) {
                consider(step, action);
                if (step.state.actions().hasSeen(action.id()) && ++begun == MOST_PER_STEP) {
                    step.hasMoreToDo = true;
                    return;
                }
            }
        }
    }

    private static boolean bringsUp(Work work) {
        return work instanceof Run run && (Calls.bringsUp(run.task()) || run.task() == Task.PROMOTE);
    }

    private static List<Action> urgentFirst(List<Action> actions) {
        var sorted = new ArrayList<>(actions);
        sorted.sort((one, other) -> one.urgency().compareTo(other.urgency()));
        return sorted;
    }

    private static void consider(NodeStep step, Action action) {
        switch (action.work()) {
            case Run run -> {
                if (mayRun(step, action, run)) {
                    begin(step, action, run);
                }
            }
            case Work.Cancel cancel -> {
                Monitors.cancel(step, cancel.resource(), cancel.key());
                step.state = step.state
                        .withActions(step.state.actions().begin(action.id(), "").end(action.id(), true));
                Reports.report(step, action,
                        new OpRecord(action.id(), 0, OpRecord.Status.DONE, step.now.wall(),
                                Duration.ZERO, "", ""));
            }
            case Work.Fence fence -> {
                if (step.holdsLease() && isItsTurn(step, action)) {
                    step.state = step.state.withActions(step.state.actions().begin(action.id(), ""));
                    step.add(new NodeEffect.RunFence(action.id(), fence));
                }
            }
        }
    }

    /** Without {@code concurrent-fencing}, fence actions run one at a time in the whole cluster. */
    private static boolean isItsTurn(NodeStep step, Action fence) {
        var progress = step.cluster().progress();
        return OptionCatalog.isOn(step.cluster().configuration(), "concurrent-fencing")
                || progress.transition().actions().stream()
                        .filter(other -> other.id().compareTo(fence.id()) < 0)
                        .noneMatch(other -> other.work() instanceof Work.Fence && !progress.hasEnded(other));
    }

    private static void begin(NodeStep step, Action action, Run run) {
        if (run.task() == Task.MIGRATE_TO && !isAwaited(step, run)) {
            refuse(step, action, "the node that was to take it over has gone");
            return;
        }
        if (run.task().endsMonitors()) {
            Monitors.cancelOf(step, run.resource());
        }
        var made = Calls.of(step.state, run);
        if (made.isEmpty()) {
            refuse(step, action, "its definition cannot be given to an agent");
            return;
        }
        var call = made.get();
        if (Calls.bringsUp(run.task())) {
            step.state = step.state
                    .withActions(step.state.actions().startedWith(run.resource(), call.parameters()));
        }
        step.state = step.state
                .withActions(step.state.actions().begin(action.id(), Calls.digest(step.state, run)));
        step.say(run.key() + " resource=" + run.resource() + " action=" + action.id());
        if (run.isProbe() && step.holds().of(run.resource()).filter(hold -> hold.stage() == Hold.Stage.PAUSED)
                .isPresent()) {
            Reports.foundPaused(step, action, run, call);
        } else if (run.isRecurring()) {
            Monitors.begin(step, action, run, call);
        } else {
            step.add(new NodeEffect.RunAction(action.id(), call.with(action.urgency())));
        }
    }

    private static void refuse(NodeStep step, Action action, String why) {
        step.state = step.state.withActions(step.state.actions().begin(action.id(), ""));
        Reports.actionEnded(step,
                new NodeEvent.ActionEnded(action.id(), new AgentOutcome.CouldNotRun(why), Duration.ZERO));
    }

    /**
     * Whether a ready action may start now.
     * <ul>
     * <li>Every action waits for a lease, and none disturbs a pause or a release.
     * <li>A stop or demote waits for a running promote.
     * <li>A stop or probe waits while a lost node may still migrate the resource here.
     * <li>A claim of an at-most-one resource waits for the lease rules, and a promotion for its terms.
     * </ul>
     */
    private static boolean mayRun(NodeStep step, Action action, Run run) {
        if (!step.holdsLease()
                || step.holds().of(run.resource()).filter(hold -> !isAllowedBy(hold, run)).isPresent()) {
            return false;
        }

        if (run.isProbe()) {
            return !isBeingPromoted(step, run.resource())
                    && !PartitionMerge.holdsBack(step, run.resource())
                    && !TakeoverGate.mayArrive(step, action, run);
        }
        if (run.bringsDown()) {
            return !isBeingPromoted(step, run.resource()) && !TakeoverGate.mayArrive(step, action, run);
        }
        if (!Claims.isExclusiveClaim(step.cluster(), run)) {
            return true;
        }
        return TakeoverGate.isFree(step, action, run)
                && (run.task() != Task.PROMOTE || TermsConfirmation.allowsPromotion(step, run.resource()));
    }

    /**
     * What is paused is only reported, or killed and stopped. Nothing is brought up under the deadlines of an
     * earlier incarnation.
     */
    private static boolean isAllowedBy(Hold hold, Run run) {
        return switch (hold.stage()) {
            case RUNNING, RELEASED -> !hold.isHeldOver() || !(run.isStart() || run.task() == Task.PROMOTE);
            case PAUSED -> run.isProbe() || run.task() == Task.STOP;
            case PAUSING, RESUMING, RELEASING, KILLED -> false;
        };
    }

    /**
     * Thousands of probes can be ready at once. They go to the executor a few at a time, because its queue is
     * limited, and a probe keeps its urgency once it is there.
     */
    private static boolean hasRoom(NodeStep step, Action action) {
        if (!(action.work() instanceof Run run && run.isProbe())) {
            return true;
        }
        return step.state.actions().begun().size() < switch (action.urgency()) {
            case RECOVERY -> 4 * MOST_BEGUN;
            case USUAL -> MOST_BEGUN;
            case BACKGROUND -> MOST_BEGUN / 4;
        };
    }

    /** A running promote could undo a demote, or make a probe's result wrong. So both wait for it to end. */
    private static boolean isBeingPromoted(NodeStep step, ResourceId resource) {
        var begun = step.state.actions().begun();
        return !begun.isEmpty() && step.cluster().progress().transition().with(resource).stream()
                .anyMatch(action -> action.work() instanceof Run run && run.task() == Task.PROMOTE
                        && begun.contains(action.id()));
    }

    /** Whether the transition still has the migrate_from, and its incarnation is still a member. */
    private static boolean isAwaited(NodeStep step, Run handing) {
        return step.cluster().progress().transition().actions().stream()
                .anyMatch(action -> action.work() instanceof Run run && handing.handsOverTo(run)
                        && Optional.ofNullable(step.cluster().nodes().get(run.node()))
                                .filter(node -> node.isMember()
                                        && node.incarnation().equals(run.incarnation()))
                                .isPresent());
    }
}
