package org.quorate.node;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.Hold;
import org.quorate.state.NodeStatus.Presence;

/** Computes when the node controller must next wake up without an event. */
final class WakeUps {

    /** Lets ordinary threads run between two steps of this real-time one. */
    static final Duration BETWEEN_STEPS = Duration.ofMillis(20);

    private WakeUps() {}

    static Optional<NodeEffect> next(NodeStep step) {
        var state = step.state;
        var now = step.now;
        var times = Stream.of(retries(state), joining(state), holds(step), leaving(state, now),
                state.graces().wakeUps(), StopgapSteps.wakeUps(step),
                step.hasMoreToDo ? LongStream.of(now.plus(BETWEEN_STEPS)) : LongStream.empty())
                .flatMapToLong(stream -> stream);
        var first = times.min();
        return first.isPresent()
                ? Optional.of(new NodeEffect.WakeAt(Math.max(first.getAsLong(), now.bootNanos())))
                : Optional.empty();
    }

    private static LongStream retries(LocalState state) {
        return state.outbox().retryAt().values().stream().mapToLong(Long::longValue);
    }

    private static LongStream joining(LocalState state) {
        return state.phase() instanceof Phase.Joining joining
                ? LongStream.of(joining.intent() == Intent.LEAVE
                        ? Math.min(joining.notBefore(), Leaving.hiccupEnd(joining))
                        : joining.notBefore())
                : LongStream.empty();
    }

    private static LongStream leaving(LocalState state, Now now) {
        var known = state.cluster().nodes().get(state.self().name());
        if (!(state.phase() instanceof Phase.In(_, var intent)) || intent != Intent.LEAVE || known == null
                || known.presence() != Presence.LEAVING) {
            return LongStream.empty();
        }
        return Leaving.wakeUps(state, now);
    }

    /** A hold that is overdue waits for the end of the lease, or for its definition. */
    private static LongStream holds(NodeStep step) {
        long now = step.now.bootNanos();
        long leaseEnd = step.state.lease().untilBootNanos();
        return step.holds().all().values().stream()
                .mapToLong(hold -> step.times().dueAt(hold, step.holds().base()))
                .map(due -> due > now ? due : leaseEnd).filter(due -> due > now && due != Hold.NEVER);
    }
}
