package org.quorate.decision.fencing;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.decision.situation.Situation;
import org.quorate.decision.situation.TimedChanges;
import org.quorate.membership.NodeName;
import org.quorate.state.Fencing;
import org.quorate.state.OpRecord;
import org.quorate.state.Progress;

/**
 * Divides the failed attempts to fence a node into series of {@code fencing-max-attempts} rounds. The pause
 * after a series doubles from {@link #FIRST_PAUSE} up to {@link #LONGEST_PAUSE} or
 * {@code cluster-recheck-interval}. The start of a device begins a first series again.
 *
 * @param failed the attempts that have failed since the node's state last changed, as far as the state keeps
 *     them
 * @param turn selects the device and the node of the next attempt; it grows by one within a series
 * @param next the earliest time of the next attempt; {@link Instant#MIN} within a series
 */
record FenceSeries(int failed, long turn, Instant next) {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(3);
    private static final int MOST_DOUBLINGS = 10;

    static FenceSeries of(Situation situation, NodeName target, List<FenceMethod> means) {
        var history = Fencing.recent(situation.state().fencings());
        var since = Optional.ofNullable(situation.state().nodes().get(target)).map(node -> node.since())
                .orElse(Instant.MAX);
        var failed = history.stream().filter(fencing -> fencing.target().equals(target)
                && fencing.ending() == Progress.Ending.FAILED && !fencing.at().isBefore(since))
                .map(Fencing::at).toList();
        var started = lastStart(situation, means);
        var counting = failed.stream().filter(at -> !at.isBefore(started)).toList();
        if (counting.isEmpty()) {
            return new FenceSeries(failed.size(), failed.size(), Instant.MIN);
        }
        long length = (long) situation.options().fencing().maxAttempts() * means.size();
        var longest = shorter(LONGEST_PAUSE, TimedChanges.recheck(situation));
        var oldest = history.getFirst().at();
        if (history.size() >= Fencing.HISTORY && !oldest.isBefore(since)) {
            return oldest.isBefore(started) && counting.size() < length
                    ? new FenceSeries(failed.size(), counting.size(), Instant.MIN)
                    : uncounted(failed.size(), counting, length, longest);
        }
        long doublings = Math.clamp(counting.size() / length - 1, 0, MOST_DOUBLINGS);
        return new FenceSeries(failed.size(), failed.size(), counting.size() % length == 0
                ? counting.getLast().plus(shorter(FIRST_PAUSE.multipliedBy(1L << doublings), longest))
                : Instant.MIN);
    }

    /**
     * The state has dropped earlier attempts, so their number is unknown. Every pause is then the longest,
     * and the last pause shows where the series began. Its time varies the first device of a series.
     */
    private static FenceSeries uncounted(int failed, List<Instant> attempts, long length, Duration pause) {
        int first = attempts.size() - 1;
        while (first > 0 && attempts.get(first).isBefore(attempts.get(first - 1).plus(pause.dividedBy(2)))) {
            first--;
        }
        int made = attempts.size() - first;
        return first == 0 || made >= length
                ? new FenceSeries(failed, attempts.getLast().toEpochMilli(), attempts.getLast().plus(pause))
                : new FenceSeries(failed, attempts.get(first - 1).toEpochMilli() + made, Instant.MIN);
    }

    /** A pause that seems to last far too long comes from a clock that was set back, and does not count. */
    boolean isPausedAt(Instant now) {
        return now.isBefore(next) && next.isBefore(now.plus(LONGEST_PAUSE.multipliedBy(2)));
    }

    private static Instant lastStart(Situation situation, List<FenceMethod> means) {
        return means.stream().flatMap(method -> method.devices().stream())
                .flatMap(device -> situation.state().resource(device).nodes().values().stream())
                .flatMap(known -> Stream.ofNullable(known.operations().get("start_0")))
                .filter(start -> start.exit() == 0).map(OpRecord::at).max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
