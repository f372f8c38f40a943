package org.quorate.model;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Suggestion;

/** Which values an option takes. */
public sealed interface OptionKind {

    /** Any text. */
    record Text() implements OptionKind {}

    /** A boolean: true, false or a synonym. */
    record Truth() implements OptionKind {}

    /** A score such as 100 or -INFINITY. */
    record AnyScore() implements OptionKind {}

    /** An integer. */
    record Whole(long least, long most) implements OptionKind {}

    /** A percentage, such as 80%. */
    record Percentage() implements OptionKind {}

    /** A duration. */
    record Time(Duration least, Duration most) implements OptionKind {}

    /** A time zone by its name, or an offset from UTC. */
    record Zone() implements OptionKind {

        /** The cluster option of this kind. */
        public static final String OPTION = "time-zone";

        public static Optional<ZoneId> parse(String text) {
            try {
                return Optional.of(ZoneId.of(text));
            } catch (DateTimeException _) {
                return Optional.empty();
            }
        }
    }

    /** One of the given keywords, ignoring case. */
    record Choice(List<String> words) implements OptionKind {

        public Choice {
            words = List.copyOf(words);
        }
    }

    List<String> TRUE_WORDS = List.of("true", "yes", "on", "y", "1");
    List<String> FALSE_WORDS = List.of("false", "no", "off", "n", "0");

    /** Whether the text is {@code true} or a synonym. */
    static boolean isTrue(String text) {
        return TRUE_WORDS.contains(text.toLowerCase(Locale.ROOT));
    }

    /** The name of this type: boolean, duration, ... */
    default String word() {
        return switch (this) {
            case Text _,Zone _ -> "text";
            case Truth() -> "boolean";
            case AnyScore() -> "score";
            case Whole _ -> "integer";
            case Percentage() -> "percentage";
            case Time _ -> "duration";
            case Choice _ -> "choice";
        };
    }

    /** The values of a boolean or a choice; empty for other types. */
    default List<String> choices() {
        return switch (this) {
            case Truth() -> List.of("true", "false");
            case Choice(var words) -> words;
            case Text _,AnyScore _,Whole _,Percentage _,Time _,Zone _ -> List.of();
        };
    }

    /** Explains why a value is invalid; empty if it is valid. */
    default Optional<String> problem(String value) {
        return switch (this) {
            case Text() -> Optional.empty();
            case Truth() ->
                isTruth(value) ? Optional.empty() : wrong(value, "true or false", List.of("true", "false"));
            case AnyScore() -> Score.parse(value).isPresent()
                    ? Optional.empty()
                    : wrong(value, "a score such as 100 or -INFINITY", List.of("INFINITY", "-INFINITY"));
            case Whole(long least, long most) -> isWhole(value, least, most)
                    ? Optional.empty()
                    : wrong(value, "a number from " + least + " to " + most, List.of());
            case Percentage() ->
                value.matches("\\d{1,3}%?")
                        ? Optional.empty()
                        : wrong(value, "a percentage such as 80%", List.of());
            case Zone() -> Zone.parse(value).isPresent()
                    ? Optional.empty()
                    : wrong(value, "a time zone such as Europe/Berlin or UTC",
                            ZoneId.getAvailableZoneIds().stream().sorted().toList());
            case Time(var least, var most) -> timeProblem(value, least, most);
            case Choice(var words) -> words.stream().anyMatch(value::equalsIgnoreCase)
                    ? Optional.empty()
                    : wrong(value, "one of " + String.join(", ", words), words);
        };
    }

    private static boolean isTruth(String value) {
        var lower = value.toLowerCase(Locale.ROOT);
        return TRUE_WORDS.contains(lower) || FALSE_WORDS.contains(lower);
    }

    private static boolean isWhole(String value, long least, long most) {
        if (value.equalsIgnoreCase("INFINITY")) {
            return most >= 1_000_000;
        }
        if (!value.matches("[+-]?\\d{1,15}")) {
            return false;
        }
        long number = Long.parseLong(value);
        return number >= least && number <= most;
    }

    private static Optional<String> timeProblem(String value, Duration least, Duration most) {
        var duration = Durations.parse(value);
        if (duration.isEmpty()) {
            return wrong(value, "a duration such as 500ms, 10s, 2min", List.of());
        }
        boolean within = duration.get().compareTo(least) >= 0 && duration.get().compareTo(most) <= 0;
        return within
                ? Optional.empty()
                : wrong(value, "a duration from " + Durations.text(least) + " to " + Durations.text(most),
                        List.of());
    }

    private static Optional<String> wrong(String value, String right, List<String> near) {
        return Optional.of("'" + value + "' is not " + right + Suggestion.hint(value, near));
    }
}
