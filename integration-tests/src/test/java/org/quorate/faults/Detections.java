package org.quorate.faults;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The failure-detection of a round, which the cluster raises by itself unless it is set. It falls only after
 * a week, which no round sees. All values are microseconds.
 *
 * @param first the default, or the value that the round sets
 */
record Detections(long first, List<Raise> raises) {

    /** Each daemon logs this when it applies the commit. */
    private static final Pattern RAISE = Pattern.compile(
            "(?m)^(?<time>\\d\\S+) .*failure-detection rises from \\S+ to (?<length>\\d+)(?<unit>m?s): ");

    record Raise(long at, long to) {}

    Detections {
        raises = List.copyOf(raises);
    }

    /**
     * @param logs those of the daemons whose wall clocks are right
     * @param zero the wall clock's time at the moment 0 of the traces
     */
    static Detections read(long first, String logs, Instant zero) {
        return new Detections(first, RAISE.matcher(logs).results()
                .map(line -> new Raise(
                        Micros.of(Duration.between(zero, OffsetDateTime.parse(line.group("time")))),
                        Micros.of(line.group("length"), line.group("unit"))))
                .toList());
    }

    /** The value that the first node had applied by then. */
    long at(long moment) {
        return raises.stream().filter(raise -> raise.at <= moment).mapToLong(Raise::to).reduce(first,
                Math::max);
    }

    /** When the first node applied that raise. */
    long since(long value) {
        return raises.stream().filter(raise -> raise.to == value).mapToLong(Raise::at).min().orElseThrow();
    }

    long last() {
        return at(RoundRecord.NEVER);
    }
}
