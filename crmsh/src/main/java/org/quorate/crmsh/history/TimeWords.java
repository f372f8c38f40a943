package org.quorate.crmsh.history;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats human-readable times. A time without an offset is in {@code zone}. */
public record TimeWords(Instant now, ZoneId zone) {

    public static final String FORMS = "10m or 2h (ago), 14:05, 2pm, 'yesterday 14:05:30', '2026-03-01 14:05'"
            + " or 2026-03-01T13:05:00Z";

    private static final Pattern AGO = Pattern
            .compile("-?(\\d{1,6}) ?(ms|s|sec|second|m|min|minute|h|hr|hour|d|day|w|week)s?(?: ago)?");
    private static final Pattern MOMENT = Pattern
            .compile("(?<day>today|yesterday|\\d{4}[-/]\\d\\d?[-/]\\d\\d?)?(?:(?:^|[ t])(?<hour>\\d\\d?)"
                    + "(?<rest>:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)? ?(?<half>am|pm)?"
                    + " ?(?<offset>z|utc|[+-]\\d\\d(?::?\\d\\d)?)?)?");
    private static final DateTimeFormatter MILLIS = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS",
            Locale.ROOT);
    private static final int HALF_DAY = 12;

    public static TimeWords local() {
        return new TimeWords(Instant.now(), ZoneId.systemDefault());
    }

    /** Parses a time; empty if it is invalid. A time of day without a date means its latest occurrence. */
    public Optional<Instant> parse(String typed) {
        var text = typed.strip().toLowerCase(Locale.ROOT);
        if (text.equals("now")) {
            return Optional.of(now);
        }
        var ago = AGO.matcher(text);
        if (ago.matches()) {
            return Optional.of(now.minus(unit(ago.group(2)).multipliedBy(Long.parseLong(ago.group(1)))));
        }
        var moment = MOMENT.matcher(text);
        try {
            return !text.isEmpty() && moment.matches() ? moment(moment) : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Duration unit(String word) {
        return switch (word.charAt(0)) {
            case 's' -> Duration.ofSeconds(1);
            case 'm' -> word.equals("ms") ? Duration.ofMillis(1) : Duration.ofMinutes(1);
            case 'h' -> Duration.ofHours(1);
            case 'd' -> Duration.ofDays(1);
            default -> Duration.ofDays(7);
        };
    }

    private Optional<Instant> moment(Matcher parts) {
        var offset = parts.group("offset");
        var place = offset == null ? zone : ZoneId.of(offset.toUpperCase(Locale.ROOT));
        var named = parts.group("day");
        var day = day(named == null ? "today" : named, place);
        if (parts.group("hour") == null) {
            return Optional.of(day.atStartOfDay(place).toInstant());
        }
        int hour = Integer.parseInt(parts.group("hour"));
        var rest = parts.group("rest");
        var half = parts.group("half");
        if (half == null ? rest == null : hour > HALF_DAY) {
            return Optional.empty();
        }
        var time = LocalTime.parse("00" + (rest == null ? ":00" : rest))
                .withHour(half == null ? hour : hour % HALF_DAY + (half.equals("pm") ? HALF_DAY : 0));
        var at = day.atTime(time).atZone(place);
        return Optional.of((named == null && at.toInstant().isAfter(now) ? at.minusDays(1) : at).toInstant());
    }

    private LocalDate day(String word, ZoneId place) {
        var numbers = word.split("[-/]", -1);
        return numbers.length == 1
                ? LocalDate.ofInstant(now, place).minusDays(word.equals("today") ? 0 : 1)
                : LocalDate.of(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]),
                        Integer.parseInt(numbers[2]));
    }

    /** Formats a time as {@code 2026-03-01 14:05:30.120}, which {@link #parse} accepts. */
    public String text(Instant at) {
        return MILLIS.format(at.atZone(zone));
    }
}
