package org.quorate.compare;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something measured during an event.
 *
 * @param value the mean, in the unit that the words name
 */
record Figure(double value, String words) {

    static final Figure NEVER = new Figure(Double.POSITIVE_INFINITY, "no time");

    static Figure of(Duration time) {
        return new Figure(time.toMillis() / 1000.0, EventOutcome.seconds(time));
    }

    /** Its words give the range of the values. */
    static Figure of(List<Double> values, String format, String unit) {
        return new Figure(values.stream().mapToDouble(Double::doubleValue).average().orElseThrow(),
                Stream.of(Collections.min(values), Collections.max(values))
                        .map(value -> String.format(Locale.ROOT, format, value)).distinct()
                        .collect(Collectors.joining(" to ", "", " " + unit)));
    }
}
