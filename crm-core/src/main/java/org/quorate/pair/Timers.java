package org.quorate.pair;

import java.time.Duration;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.rules.Observers;

/**
 * What a node has watched for itself, in nanoseconds on CLOCK_BOOTTIME. A silence counts only while it was
 * watched: a machine that wakes from a pause must not shoot a peer that it has had no time to hear.
 *
 * @param silence the silence at the last look
 * @param watchedFrom since when the node has looked without a gap
 * @param observedFrom since when its observers have answered without a gap
 * @param ledAt when it last knew a leader
 * @param hasHadLease false until this daemon has had quorum
 */
record Timers(Duration silence, long watchedFrom, long observedFrom, long ledAt, boolean hasHadLease) {

    static Timers startedAt(long now) {
        return new Timers(Duration.ZERO, now, now, now, false);
    }

    Timers after(PairInputs inputs, NodeName self, long now) {
        var next = inputs.silence(self);
        var detection = inputs.timings().failureDetection();
        boolean isSilent = next.compareTo(inputs.timings().heartbeatPeriod()) > 0;
        return new Timers(next, next.compareTo(silence.plus(detection)) > 0 ? now : watchedFrom,
                isSilent && !Observers.answer(inputs.state().configuration(), inputs.attributes())
                        ? now
                        : observedFrom,
                inputs.leadership() instanceof Leadership.NoLeader ? ledAt : now,
                hasHadLease || inputs.hasLease());
    }

    /** The watched part of the silence. */
    Duration watched(long now) {
        return shorter(silence, Duration.ofNanos(now - watchedFrom));
    }

    /** The part of that during which the observers have answered. */
    Duration observed(long now) {
        return shorter(watched(now), Duration.ofNanos(now - observedFrom));
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
