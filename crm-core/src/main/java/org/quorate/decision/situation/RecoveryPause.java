package org.quorate.decision.situation;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.Failures;
import org.quorate.state.work.Reason;

/**
 * The wait before a resource that keeps failing on a node starts there again. The first {@link #IMMEDIATE}
 * recoveries in a row have none. It then doubles from {@link #FIRST} to {@link #LONGEST}.
 *
 * @param failures the failures in a row
 */
public record RecoveryPause(int failures, Instant end) {

    private static final int IMMEDIATE = 5;
    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(1);
    private static final int MOST_DOUBLINGS = 10;

    /** The pause that lasts now. One that seems far too long comes from a clock that was set back. */
    public static Optional<RecoveryPause> of(ResourceView resource, Observed observed, Instant now) {
        if (observed.failures().isEmpty()) {
            return Optional.empty();
        }
        return observed.failures().entrySet().stream()
                .filter(entry -> resource.onFail(entry.getKey()) != FailureResponse.IGNORE)
                .map(Map.Entry::getValue).max(Comparator.comparing(Failures::at))
                .filter(last -> last.inARow() > IMMEDIATE)
                .map(last -> new RecoveryPause(last.inARow(), last.at().plus(length(last.inARow()))))
                .filter(pause -> now.isBefore(pause.end)
                        && pause.end.isBefore(now.plus(LONGEST.multipliedBy(2))));
    }

    private static Duration length(int failures) {
        var doubled = FIRST.multipliedBy(1L << Math.min(failures - IMMEDIATE - 1, MOST_DOUBLINGS));
        return doubled.compareTo(LONGEST) < 0 ? doubled : LONGEST;
    }

    public Reason reason(ResourceId resource, NodeName node) {
        return Reason.of(Reason.Kind.FAILED, "resource", resource.value(), "node", node.value(), "in-a-row",
                Integer.toString(failures), "until", end.truncatedTo(ChronoUnit.SECONDS).toString());
    }
}
