package org.quorate.node;

import java.util.List;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.GuardDeadline;
import org.quorate.node.isolation.IsolationTimes;

/** Reads the {@link GuardDeadline} from the controller's state, and turns its changes into effects. */
final class GuardEffects {

    private GuardEffects() {}

    /**
     * Adds an effect if the deadline changes. A new deadline goes before the other effects, and its removal
     * after them.
     */
    static void extend(LocalState before, LocalState after, List<NodeEffect> effects) {
        var deadline = deadline(after);
        deadline.changeFrom(deadline(before)).ifPresent(until -> {
            var effect = new NodeEffect.GuardUntil(until);
            if (until == GuardDeadline.NONE && !deadline.isCapped()) {
                effects.addLast(effect);
            } else {
                effects.addFirst(effect);
            }
        });
    }

    private static GuardDeadline deadline(LocalState state) {
        return new GuardDeadline(until(state), state.self().guardedUntil(), keepsDeadline(state));
    }

    /** A node never extends the deadline while it isolates itself or probes for leftovers. */
    private static boolean keepsDeadline(LocalState state) {
        return switch (state.phase()) {
            case Phase.Isolating _,Phase.Away _ -> true;
            case Phase.Joining _,Phase.In _ -> LeftoverProbes.arePending(state);
            case Phase.Gone _ -> false;
        };
    }

    private static long until(LocalState state) {
        if (!(state.phase() instanceof Phase.In(var mine, _)) || !state.holdings().endsWithTheLease()
                || !state.lease().mine().equals(mine)) {
            return GuardDeadline.NONE;
        }
        return IsolationTimes.killDeadline(state.cluster().configuration(), state.lease().untilBootNanos());
    }
}
