package org.quorate.node.isolation;

import java.util.Optional;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.HoldMachine.Event;
import org.quorate.state.Activity;
import org.quorate.state.ownership.Graces;
import org.quorate.state.work.Work.Task;

/** What the log says of a resource that is held over (docs/design/terms.md). */
public enum HoldOutcome {

    /** This incarnation has it now. */
    GIVEN_BACK,
    /** It is stopped or deleted, or what runs needs no old deadline. */
    ENDED,
    /** The old deadlines stay. */
    UNDECIDED;

    public static HoldOutcome of(HeldResources held, ResourceId id, Hold hold) {
        boolean isOwner = held.cluster().resource(id).owners().stream()
                .anyMatch(owner -> owner.is(held.node(), held.incarnation()));
        if (isOwner && isGivenBack(held, id, hold)) {
            return GIVEN_BACK;
        }
        boolean isKnown = !(held.activity(id) instanceof Activity.Unknown);
        boolean isOver = held.activity(id) instanceof Activity.Inactive
                || (isKnown && hold.holding() == Hold.Holding.INSTANCE);
        boolean isDisowned = isKnown && !isOwner;
        boolean hasEnded = switch (hold.stage()) {
            case RUNNING, PAUSING, RESUMING -> isOver || isDisowned;
            case PAUSED -> isOver;
            case RELEASING, KILLED -> false;
            case RELEASED -> isOver || isDisowned || held.cluster().definition(id).isEmpty();
        };
        return hasEnded ? ENDED : UNDECIDED;
    }

    /** Another possible owner may be waiting for the old deadline, so that one stays while there is any. */
    private static boolean isGivenBack(HeldResources held, ResourceId id, Hold hold) {
        boolean isAlone = !held.mayBeElsewhere(id);
        return switch (hold.stage()) {
            case RUNNING, RELEASED -> isAlone || !hold.guard().hasDeadline();
            case PAUSING, PAUSED, RESUMING -> isAlone && isReportAccepted(held, id, hold);
            case RELEASING -> isAlone && hold.guard().hasDeadline();
            case KILLED -> false;
        };
    }

    /**
     * After a refresh only the hold knows of the report. The next probe cannot be awaited: it may follow a
     * monitor, which does not run in a pause.
     */
    private static boolean isReportAccepted(HeldResources held, ResourceId id, Hold hold) {
        return switch (held.activity(id)) {
            case Activity.Active _ -> true;
            case Activity.Unknown _ -> hold.holder() instanceof Hold.Holder.Reported
                    && Graces.mayGiveBack(held.cluster(), id, held.node());
            case Activity.Inactive _,Activity.Failing _,Activity.StopFailed _ -> false;
        };
    }

    /**
     * The input for a hold that the log will never give back. A node learns this even before it has joined.
     */
    public static Optional<Event> givenAway(HeldResources held, ResourceId id, Hold hold) {
        if (!hold.isHeldOver() || !isForfeited(held, id, hold)) {
            return Optional.empty();
        }
        return Optional.of(held.isLeftAlone(id) ? Event.GIVEN_AWAY_IN_MAINTENANCE : Event.GIVEN_AWAY);
    }

    private static boolean isForfeited(HeldResources held, ResourceId id, Hold hold) {
        boolean mayGiveBack = Graces.mayGiveBack(held.cluster(), id, held.node());
        return switch (hold.stage()) {
            case RUNNING -> !mayGiveBack && !held.cluster().resource(id).owners().isEmpty();
            case PAUSED -> !mayGiveBack || (hold.holder() instanceof Hold.Holder.Reported
                    && (held.activity(id) instanceof Activity.Failing || blocksItsMove(held, id)));
            case PAUSING, RESUMING, RELEASING, KILLED, RELEASED -> false;
        };
    }

    /**
     * A node whose log lags may skip the state that gave a paused resource back, and next see its move. It
     * may then not resume it, while the stop waits for a monitor or the like, which does not run in a pause.
     */
    private static boolean blocksItsMove(HeldResources held, ResourceId id) {
        return held.mayBeElsewhere(id) && held.pending(Task.STOP).contains(id)
                && held.pending(run -> !run.isProbe() && run.task() != Task.STOP).contains(id);
    }
}
