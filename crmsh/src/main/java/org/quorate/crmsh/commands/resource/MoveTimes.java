package org.quorate.crmsh.commands.resource;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.model.text.Durations;

/** Parses the lifetime and the start time of a move or ban. */
final class MoveTimes {

    private static final int LAST_YEAR = 9999;

    private MoveTimes() {}

    /** The end of a lifetime such as {@code PT5M}, {@code P1W} or {@code 5min}; empty for other words. */
    static Optional<ZonedDateTime> after(ZonedDateTime start, String word) {
        try {
            var end = word.startsWith("P")
                    ? Optional.of(afterIso(start, word))
                    : Durations.parse(word).map(start::plus);
            return end.filter(time -> time.isAfter(start) && time.getYear() < LAST_YEAR);
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static ZonedDateTime afterIso(ZonedDateTime start, String word) {
        var parts = word.split("T", 2);
        var day = parts[0].equals("P") ? start : start.plus(Period.parse(parts[0]));
        return parts.length == 1 ? day : day.plus(Duration.parse("PT" + parts[1]));
    }

    /** Parses a future time. A time without an offset is in the zone of {@code now}. */
    static ZonedDateTime start(ZonedDateTime now, String word) {
        var time = parse(now, word).filter(each -> each.getYear() < LAST_YEAR)
                .orElseThrow(() -> Refusal.usage("--at: '" + word
                        + "' is not a time such as 02:00, 2030-01-31T02:00 or +10min"));
        if (!time.isAfter(now)) {
            throw Refusal.because("--at: " + word + " is in the past; it is now " + text(now));
        }
        return time;
    }

    private static Optional<ZonedDateTime> parse(ZonedDateTime now, String word) {
        if (word.startsWith("+")) {
            return after(now, word.substring(1));
        }
        try {
            if (word.matches("[\\d:]+")) {
                var clock = LocalTime.parse(word.indexOf(':') == 1 ? "0" + word : word);
                return Optional.of((now.with(clock).isAfter(now) ? now : now.plusDays(1)).with(clock));
            }
            var iso = word.replace(' ', 'T');
            return Optional.of(iso.matches(".*T[\\d:]+")
                    ? LocalDateTime.parse(iso).atZone(now.getZone())
                    : OffsetDateTime.parse(iso).toZonedDateTime());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Formats a time in UTC, to the second. */
    static String text(ZonedDateTime time) {
        return time.toInstant().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
