package org.quorate.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;

/**
 * How often an operation of a resource failed on a node. A count of 1,000,000 is INFINITY.
 *
 * @param last the last failure; it is kept after the stop that recovers from it
 * @param inARow the failures of any operation up to the last, without a time of health between them
 */
public record Failures(int count, OpRecord last, int inARow) {

    public static final int INFINITY = 1_000_000;
    /** The operation key of a count that an operator set where nothing had failed. It has no on-fail. */
    public static final String MANUAL = "manual_0";

    /** A resource that runs this long after its start has been healthy. */
    public static final Duration HEALTH = Duration.ofSeconds(30);
    /** Failures further apart than this are not in a row, even if the resource never ran. */
    private static final Duration APART = Duration.ofMinutes(5);

    public Failures(int count, OpRecord last) {
        this(count, last, 0);
    }

    public Failures {
        inARow = Math.clamp(inARow, 0, INFINITY);
        count = Math.clamp(count, 0, INFINITY);
    }

    /** The place of a new failure in its row. A changed definition begins a new row. */
    public static int inARow(ResourceOnNode known, String key, OpRecord failure) {
        var start = known.operations().getOrDefault("start_0", known.operations().get("monitor_0"));
        var same = known.failures().get(key);
        if ((start != null && known.activity() instanceof Activity.Active
                && !failure.at().isBefore(start.at().plus(HEALTH)))
                || (same != null && !same.last().digest().equals(failure.digest()))) {
            return 1;
        }
        return 1 + known.failures().values().stream()
                .max(Comparator.comparing(Failures::at).thenComparingInt(other -> other.inARow))
                .filter(before -> failure.at().isBefore(before.at().plus(APART))).map(before -> before.inARow)
                .orElse(0);
    }

    /** The time of the last failure. */
    public Instant at() {
        return last.at();
    }
}
