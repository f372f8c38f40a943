package org.quorate.node;

import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.state.NodeStatus.Presence;

/** Computes when the node controller must next wake up without an event. */
final class WakeUps {

    private WakeUps() {}

    static Optional<NodeEffect> next(LocalState state, Now now) {
        var times = Stream.of(retries(state), joining(state), leaseEnd(state), leaving(state, now),
                leftoverLimit(state, now))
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
        return state.phase() instanceof Phase.Joining(_, var notBefore)
                ? LongStream.of(notBefore)
                : LongStream.empty();
    }

    private static LongStream leaving(LocalState state, Now now) {
        var known = state.cluster().nodes().get(state.self().name());
        if (!(state.phase() instanceof Phase.In(_, var intent)) || intent != Intent.LEAVE || known == null
                || known.presence() != Presence.LEAVING) {
            return LongStream.empty();
        }
        return Leaving.wakeUps(state, known, now);
    }

    private static LongStream leftoverLimit(LocalState state, Now now) {
        var limit = LeftoverProbes.limit(state);
        return limit.isPresent() && limit.getAsLong() > now.bootNanos()
                ? LongStream.of(limit.getAsLong())
                : LongStream.empty();
    }

    private static LongStream leaseEnd(LocalState state) {
        return state.phase() instanceof Phase.In(var mine, _) && state.lease().mine().equals(mine)
                && state.holdings().endsWithTheLease()
                        ? LongStream.of(state.lease().untilBootNanos())
                        : LongStream.empty();
    }
}
