package org.quorate.node;

import java.util.OptionalLong;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Leftover;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.IsolationScope;
import org.quorate.node.isolation.IsolationTimes;
import org.quorate.state.Activity;
import org.quorate.state.OtherOwner;
import org.quorate.state.Work;

/**
 * Tracks the first probes for leftovers: resources that an earlier daemon may have left running on this node.
 * Until they are done, this daemon starts no at-most-one resource. Such a start would need a guardian
 * deadline later than the one that the other nodes wait for.
 */
final class LeftoverProbes {

    private LeftoverProbes() {}

    /** Whether leftovers are still unresolved. */
    static boolean arePending(LocalState state) {
        return state.self().leftover() == Leftover.GUARDED_RESOURCES;
    }

    /**
     * Ends the phase once every leftover is reattached or stopped. This daemon then sets the guardian's
     * deadline.
     */
    static void advance(NodeStep step) {
        if (arePending(step.state) && isOver(step.state)) {
            step.state = step.state.withoutLeftovers();
        }
    }

    /**
     * Isolates all possible leftovers if the probes are stuck. They are stuck if the old deadline is long
     * past, no action is pending, and a start or daemon restart waits for them.
     *
     * @param isAwaited whether a start waits only for these probes
     */
    static void endIfStuck(NodeStep step, boolean isAwaited) {
        var limit = limit(step.state);
        if (limit.isEmpty() || step.now.bootNanos() < limit.getAsLong()
                || step.state.actions().isAnyOnItsWay()) {
            return;
        }
        boolean isRestarting = step.state.phase() instanceof Phase.In(_, var intent)
                && intent == Intent.RESTART;
        if (isAwaited || isRestarting) {
            IsolationPhase.begin(step, IsolationScope.OWNED_BY_ANY_LIFE,
                    "an earlier daemon left resources in an unknown state, and their deadline has passed");
        }
    }

    /** When stuck probes are given up; empty if there are no leftovers or no inherited deadline. */
    static OptionalLong limit(LocalState state) {
        long deadline = state.self().guardedUntil();
        return state.phase() instanceof Phase.In && arePending(state)
                && deadline != NodeEffect.GuardUntil.NOTHING
                        ? OptionalLong.of(
                                deadline + IsolationTimes.holdOff(state.cluster().configuration()).toNanos())
                        : OptionalLong.empty();
    }

    /**
     * Whether all leftovers are resolved.
     *
     * <p>A resource with an adopted start counts as probed, since another probe would wait for that start.
     * The exception is a start that itself waits for the first probe, as in clones.
     *
     * <p>A resource that was found running but is now granted to another node must stop here first. Until
     * then the old deadline stays, because the other node waits no longer than that.
     */
    private static boolean isOver(LocalState state) {
        var self = state.self().name();
        return state.cluster().configuration().instances().stream().map(primitive -> primitive.id())
                .noneMatch(id -> switch (state.cluster().resource(id).on(self).activity()) {
                    case Activity.Unknown() -> !isToBeStarted(state, id);
                    case Activity.Active _,Activity.Failing _,Activity.StopFailed _ ->
                        state.holdings().isOwned(id)
                                && OtherOwner.isAnyElsewhere(state.cluster(), id, self);
                    case Activity.Inactive() -> false;
                });
    }

    private static boolean isToBeStarted(LocalState state, ResourceId id) {
        var progress = state.cluster().progress();
        for (var action : progress.transition().actions()) {
            if (action.work() instanceof Work.Run run && run.resource().equals(id)
                    && ActionStarter.isFor(run, state.self().name(), state.mine())) {
                if (run.isProbe() && !progress.hasEnded(action)) {
                    return false;
                }
                if (run.isStart()) {
                    return true;
                }
            }
        }
        return false;
    }
}
