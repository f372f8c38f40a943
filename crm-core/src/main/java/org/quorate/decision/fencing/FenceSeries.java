package org.quorate.decision.fencing;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.state.Fencing;
import org.quorate.state.OpRecord;

/**
 * Paces the attempts to fence a node. The first {@code fencing-max-attempts} rounds follow each other at
 * once. Each later attempt waits a few seconds at most, because a service is down until a device answers.
 * The start of a device begins the first rounds again.
 *
 * @param failed the attempts that have failed since the node's state last changed, as far as the state keeps
 *     them
 * @param turn selects the device and the node of the next attempt
 * @param next the earliest time of the next attempt; {@link Instant#MIN} in the first rounds
 */
public record FenceSeries(int failed, long turn, Instant next) {

    private static final Duration SHORT_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONG_PAUSE = Duration.ofSeconds(5);

    /** The time from the last of so many failed attempts to the next one. */
    public static Duration pauseAfter(int failed) {
        return failed < Fencing.HISTORY ? SHORT_PAUSE : LONG_PAUSE;
    }

    static FenceSeries of(Situation situation, NodeName target, List<FenceMethod> means) {
        var state = situation.state();
        var failed = Fencing.failures(state, target);
        if (failed.isEmpty()) {
            return new FenceSeries(0, 0, Instant.MIN);
        }
        var last = failed.getLast().at();
        var started = lastStart(situation, means);
        long made = failed.stream().filter(attempt -> !attempt.at().isBefore(started)).count();
        var history = Fencing.recent(state.fencings());
        var oldest = history.getFirst().at();
        if (history.size() == Fencing.HISTORY && !oldest.isBefore(started)
                && !oldest.isBefore(Objects.requireNonNull(state.nodes().get(target)).since())) {
            return new FenceSeries(failed.size(), lot(last), last.plus(LONG_PAUSE));
        }
        long atOnce = (long) situation.options().fencing().maxAttempts() * means.size();
        return new FenceSeries(failed.size(), failed.size() < Fencing.HISTORY ? failed.size() : made,
                made < atOnce ? Instant.MIN : last.plus(SHORT_PAUSE));
    }

    private static Instant lastStart(Situation situation, List<FenceMethod> means) {
        return means.stream().flatMap(method -> method.devices().stream())
                .flatMap(device -> situation.state().resource(device).nodes().values().stream())
                .flatMap(known -> Stream.ofNullable(known.operations().get("start_0")))
                .filter(start -> start.exit() == 0).map(OpRecord::at).max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    /**
     * Stands in for the number of attempts once the state has dropped some. The time itself would not do: at
     * a steady pace it could select the same device each time.
     */
    private static long lot(Instant last) {
        return UUID.nameUUIDFromBytes(last.toString().getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
    }

    /** A pause that seems to last far too long comes from a clock that was set back, and does not count. */
    boolean isPausedAt(Instant now) {
        return now.isBefore(next) && next.isBefore(now.plus(LONG_PAUSE.multipliedBy(2)));
    }
}
