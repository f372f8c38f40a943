package org.quorate.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Instants;

/**
 * The timing attributes of an operation: {@code start-delay} and {@code interval-origin}.
 *
 * @param delay the wait before the first run, in [0 s, 24 h]
 * @param origin a recurring operation runs a whole number of intervals before or after this instant
 */
public record OperationTimes(Duration delay, Optional<Instant> origin) {

    public static final String DELAY = "start-delay";
    public static final String ORIGIN = "interval-origin";
    private static final Duration LONGEST = Duration.ofDays(1);
    private static final OperationTimes NONE = new OperationTimes(Duration.ZERO, Optional.empty());

    /** Reads the configured attributes of an operation. */
    public static OperationTimes configured(Map<String, String> attributes) {
        return of(attributes.getOrDefault(DELAY, "0"), attributes);
    }

    /** Reads the result of {@link #meta}. */
    public static OperationTimes told(Map<String, String> meta) {
        return meta.containsKey(DELAY) || meta.containsKey(ORIGIN)
                ? of(meta.getOrDefault(DELAY, "0") + "ms", meta)
                : NONE;
    }

    private static OperationTimes of(String delay, Map<String, String> attributes) {
        return new OperationTimes(
                Durations.parse(delay).map(time -> time.compareTo(LONGEST) > 0 ? LONGEST : time)
                        .orElse(Duration.ZERO),
                Optional.ofNullable(attributes.get(ORIGIN)).flatMap(OperationTimes::parseOrigin));
    }

    /** An instant, or a time of day such as {@code 02:00}; UTC where no offset is given. */
    public static Optional<Instant> parseOrigin(String text) {
        return Instants.parse(text).or(() -> Instants.parse("1970-01-01 " + text));
    }

    /** The values for the agent. The delay is in milliseconds. */
    public SortedMap<String, String> meta() {
        var meta = new TreeMap<String, String>();
        if (delay.isPositive()) {
            meta.put(DELAY, Long.toString(delay.toMillis()));
        }
        origin.ifPresent(instant -> meta.put(ORIGIN, instant.toString()));
        return meta;
    }

    /** The wait until the next run, if a run ends at {@code now}. */
    public Duration rest(Instant now, Duration interval) {
        return origin.map(from -> interval.minusMillis(
                Math.floorMod(Duration.between(from, now).toMillis(), interval.toMillis()))).orElse(interval);
    }

    /** The wait until a monitor's first run, if the resource started at {@code started}. */
    public Duration untilFirst(Instant started, Duration interval) {
        return origin.isPresent() ? delay.plus(rest(started.plus(delay), interval)) : delay;
    }
}
