package org.quorate.model.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options of a command, as {@code getopt_long} and GLib read them: {@code -n x}, {@code -nx},
 * {@code -Gqn x}, {@code --name x}, {@code --name=x}. After {@code --} there are only words. The shell, the
 * daemon and Pacemaker's commands all use it.
 *
 * <p>An option is known by its name, which is its long spelling without the dashes. A name of one letter is
 * a short option.
 */
public final class OptionParser {

    /** An error lists the options only if they fit into about two lines. */
    private static final int MOST_LISTED = 16;

    private enum Value {
        NONE, NEEDED, OPTIONAL
    }

    private record Known(String name, Value value) {}

    /** The options by each of their spellings. */
    private final SortedMap<String, Known> known = new TreeMap<>();
    private boolean endsAtFirstWord;

    /** The command line is wrong. The message says how, and what would be right. */
    public static final class Misuse extends RuntimeException {

        private static final long serialVersionUID = 1;

        public Misuse(String message) {
            super(message, null, false, false);
        }
    }

    /** One use of an option. The value is empty if it has none. */
    public record Use(String name, String value) {}

    /** A command line: its options in their order, the other words, and what is wrong with it. */
    public record Given(List<Use> uses, List<String> words, List<String> problems) {

        public boolean has(String name) {
            return !all(name).isEmpty();
        }

        /** Every value of an option that may be repeated. */
        public List<String> all(String name) {
            return uses.stream().filter(use -> use.name().equals(name)).map(Use::value).toList();
        }

        /** The last value of an option. */
        public Optional<String> text(String name) {
            return all(name).reversed().stream().findFirst();
        }

        public String needed(String name) {
            return text(name).filter(value -> !value.isEmpty())
                    .orElseThrow(() -> new Misuse(spelling(name) + " is missing"));
        }

        /** Which of these options was given. The default is the first. */
        public String oneOf(String... names) {
            var given = Stream.of(names).filter(this::has).toList();
            if (given.size() > 1) {
                throw new Misuse("--" + String.join(" and --", given) + " cannot be combined");
            }
            return given.isEmpty() ? names[0] : given.getFirst();
        }
    }

    /** Adds an option without a value, with its other spellings. */
    public OptionParser flag(String name, String... spellings) {
        return with(new Known(name, Value.NONE), spellings);
    }

    /** Adds an option with a value. */
    public OptionParser value(String name, String... spellings) {
        return with(new Known(name, Value.NEEDED), spellings);
    }

    /** Adds an option that takes the next word as its value, unless that is an option. */
    public OptionParser optionalValue(String name, String... spellings) {
        return with(new Known(name, Value.OPTIONAL), spellings);
    }

    /** Leaves everything from the first plain word on to the command that this word names. */
    public OptionParser endingAtFirstWord() {
        endsAtFirstWord = true;
        return this;
    }

    private OptionParser with(Known option, String... spellings) {
        known.put(spelling(option.name()), option);
        Stream.of(spellings).forEach(spelling -> known.put(spelling, option));
        return this;
    }

    private static String spelling(String name) {
        return (name.length() == 1 ? "-" : "--") + name;
    }

    /** Lists all spellings of the options, and marks those that take a value. */
    public String help() {
        return known.entrySet().stream()
                .map(entry -> entry.getKey() + (entry.getValue().value() == Value.NONE ? "" : " ..."))
                .collect(Collectors.joining("  "));
    }

    /** Throws {@link Misuse} with the first problem. */
    public Given parse(List<String> arguments) {
        var given = parseLeniently(arguments);
        if (!given.problems().isEmpty()) {
            throw new Misuse(given.problems().getFirst());
        }
        return given;
    }

    /** Goes on after a problem, for a command that reports all at once. */
    public Given parseLeniently(List<String> arguments) {
        var given = new Given(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        var rest = new ArrayDeque<>(arguments);
        while (!rest.isEmpty() && !(endsAtFirstWord && !given.words().isEmpty())) {
            var word = rest.remove();
            if (word.equals("--")) {
                break;
            } else if (word.startsWith("--")) {
                var parts = word.split("=", 2);
                take(parts[0], Stream.of(parts).skip(1).findFirst(), rest, given);
            } else if (word.startsWith("-") && word.length() > 1) {
                takeShort(word, rest, given);
            } else {
                given.words().add(word);
            }
        }
        given.words().addAll(rest);
        return new Given(List.copyOf(given.uses()), List.copyOf(given.words()),
                List.copyOf(given.problems()));
    }

    /** Short options may be grouped. The first one that takes a value gets the rest of the word. */
    private void takeShort(String word, ArrayDeque<String> rest, Given given) {
        for (int at = 1; at < word.length(); at++) {
            var spelling = "-" + word.charAt(at);
            var option = known.get(spelling);
            if (option == null) {
                given.problems().add(unknown(word));
                return;
            }
            if (option.value() != Value.NONE && at + 1 < word.length()) {
                take(spelling, Optional.of(word.substring(at + 1)), rest, given);
                return;
            }
            take(spelling, Optional.empty(), rest, given);
        }
    }

    private void take(String spelling, Optional<String> attached, ArrayDeque<String> rest, Given given) {
        var option = known.get(spelling);
        if (option == null) {
            given.problems().add(unknown(spelling));
        } else if (attached.isPresent() && option.value() == Value.NONE) {
            given.problems().add(spelling + " takes no value");
        } else if (attached.isEmpty() && option.value() == Value.NEEDED && rest.isEmpty()) {
            given.problems().add("the value of " + spelling + " is missing");
        } else {
            boolean takesNext = switch (option.value()) {
                case NONE -> false;
                case NEEDED -> true;
                case OPTIONAL -> !rest.isEmpty() && !rest.element().startsWith("-");
            };
            given.uses()
                    .add(new Use(option.name(), attached.orElseGet(() -> takesNext ? rest.remove() : "")));
        }
    }

    private String unknown(String word) {
        var names = known.values().stream().map(option -> spelling(option.name())).distinct().toList();
        // Every short option is one letter away from every other.
        var hint = word.length() > 2
                ? Suggestion.hint(word,
                        known.keySet().stream().filter(each -> each.startsWith("--")).toList())
                : "";
        var otherwise = names.size() > MOST_LISTED
                ? "; see --help"
                : "; expected " + String.join(", ", names);
        return "unknown option '" + word + "'" + (hint.isEmpty() ? otherwise : hint);
    }
}
