package org.quorate.node;

import java.time.Duration;
import java.util.List;
import org.quorate.node.LocalState.Phase;
import org.quorate.state.Owners;

/** The deadline that the guardian enforces should this daemon not be able to act. */
final class Guard {

    private Guard() {}

    /**
     * Adds the change of the deadline, if any: before the other effects when it begins or grows, after them
     * when it ends.
     */
    static void extend(LocalState before, LocalState after, List<NodeEffect> effects) {
        if (isUntouchable(after)) {
            shorten(before, after, effects);
            return;
        }
        var was = isUntouchable(before) ? Long.MAX_VALUE : until(before);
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
     * While it looks at what an earlier life left, a node lets the deadline of that life stand: it may be
     * much later than its own lease allows, after a planned restart. What it has found, and is given, it
     * guards by its own lease; never longer than the earlier life did.
     */
    private static void shorten(LocalState before, LocalState after, List<NodeEffect> effects) {
        long is = inherited(after);
        if (is != inherited(before)) {
            effects.addFirst(new NodeEffect.GuardUntil(is));
        }
    }

    private static long inherited(LocalState state) {
        long until = isUntouchable(state) ? until(state) : NodeEffect.GuardUntil.NOTHING;
        return until == NodeEffect.GuardUntil.NOTHING
                ? state.self().guardedUntil()
                : Math.min(until, state.self().guardedUntil());
    }

    /** While it isolates itself, or still looks at what an earlier life left, a node extends nothing. */
    private static boolean isUntouchable(LocalState state) {
        return switch (state.phase()) {
            case Phase.Isolating _,Phase.Away _ -> true;
            case Phase.Joining _,Phase.In _ -> LeftoverProbes.goesOn(state);
            case Phase.Gone _ -> false;
        };
    }

    /** From the end of the lease; what is left of the budget then is for the killing. */
    static Duration untilKilling(LocalState state) {
        return Owners.timings(state.cluster().configuration()).guarding();
    }

    private static long until(LocalState state) {
        if (!(state.phase() instanceof Phase.In(var mine, _)) || !Holdings.endsWithTheLease(state)
                || !state.lease().mine().equals(mine)) {
            return NodeEffect.GuardUntil.NOTHING;
        }
        return state.lease().untilBootNanos() + untilKilling(state).toNanos();
    }
}
