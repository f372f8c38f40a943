package org.quorate.node;

import java.time.Duration;
import java.util.List;
import org.quorate.node.LocalState.Phase;
import org.quorate.state.Owners;

/** Computes the deadline that the guardian enforces if this daemon cannot act. */
final class GuardEffects {

    private GuardEffects() {}

    /**
     * Adds an effect if the deadline changes. A new deadline goes before the other effects, and its removal
     * after them.
     */
    static void extend(LocalState before, LocalState after, List<NodeEffect> effects) {
        if (keepsDeadline(after)) {
            shorten(before, after, effects);
            return;
        }
        var was = keepsDeadline(before) ? Long.MAX_VALUE : until(before);
        var is = until(after);
        if (was == is) {
            return;
        }
        var effect = new NodeEffect.GuardUntil(is);
        if (is == NodeEffect.GuardUntil.NOTHING) {
            effects.addLast(effect);
        } else {
            effects.addFirst(effect);
        }
    }

    /**
     * While a node probes for leftovers, it keeps the previous daemon's deadline. After a planned restart
     * that can be much later than its own lease allows. Once it owns a resource that it found, its own lease
     * sets the deadline, but never later than the inherited one.
     */
    private static void shorten(LocalState before, LocalState after, List<NodeEffect> effects) {
        long is = inherited(after);
        if (is != inherited(before)) {
            effects.addFirst(new NodeEffect.GuardUntil(is));
        }
    }

    private static long inherited(LocalState state) {
        long until = keepsDeadline(state) ? until(state) : NodeEffect.GuardUntil.NOTHING;
        return until == NodeEffect.GuardUntil.NOTHING
                ? state.self().guardedUntil()
                : Math.min(until, state.self().guardedUntil());
    }

    /** A node never extends the deadline while it isolates itself or probes for leftovers. */
    private static boolean keepsDeadline(LocalState state) {
        return switch (state.phase()) {
            case Phase.Isolating _,Phase.Away _ -> true;
            case Phase.Joining _,Phase.In _ -> LeftoverProbes.arePending(state);
            case Phase.Gone _ -> false;
        };
    }

    /**
     * The time from the end of the lease until the guardian kills. The killing uses the rest of the budget.
     */
    static Duration untilKilling(LocalState state) {
        return Owners.timings(state.cluster().configuration()).guarding();
    }

    private static long until(LocalState state) {
        if (!(state.phase() instanceof Phase.In(var mine, _)) || !state.holdings().endsWithTheLease()
                || !state.lease().mine().equals(mine)) {
            return NodeEffect.GuardUntil.NOTHING;
        }
        return state.lease().untilBootNanos() + untilKilling(state).toNanos();
    }
}
