package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.model.text.Suggestion;

/**
 * The options of a command, as {@code getopt_long} and GLib read them: {@code -n x}, {@code -nx},
 * {@code -Gqn x}, {@code --name x}, {@code --name=x}.
 */
final class ToolOptions {

    /** Whether an option takes a value. */
    enum Value {
        NONE, GIVEN,
        /** The value is optional. The next word is taken unless it is an option. */
        PERHAPS
    }

    private record Option(String name, Value value) {}

    /** The options by short and long spelling. */
    private final Map<String, Option> options = new TreeMap<>();

    private ToolOptions() {}

    /** The options that all commands have. */
    static ToolOptions common() {
        return new ToolOptions().with(Value.NONE, "verbose", "-V").with(Value.NONE, "help", "-?")
                .with(Value.NONE, "version", "-$").with(Value.NONE, "help-all");
    }

    /** Lists all spellings of the options, and marks those that take a value. */
    String help() {
        return options.entrySet().stream()
                .map(entry -> entry.getKey() + (entry.getValue().value() == Value.NONE ? "" : " ..."))
                .collect(Collectors.joining("  "));
    }

    /** An option without a value, with its other spellings. */
    ToolOptions flag(String name, String... spellings) {
        return with(Value.NONE, name, spellings);
    }

    /** An option with a value, with its other spellings. */
    ToolOptions value(String name, String... spellings) {
        return with(Value.GIVEN, name, spellings);
    }

    ToolOptions with(Value value, String name, String... spellings) {
        var option = new Option(name, value);
        options.put("--" + name, option);
        for (var spelling : spellings) {
            options.put(spelling, option);
        }
        return this;
    }

    /** The parsed command line. */
    record Given(Map<String, List<String>> values, List<String> rest) {

        boolean has(String name) {
            return values.containsKey(name);
        }

        /** The last value of an option. */
        Optional<String> text(String name) {
            return Optional.ofNullable(values.get(name)).map(List::getLast);
        }

        String needed(String name) {
            return text(name).filter(value -> !value.isEmpty()).orElseThrow(() -> new Refused(
                    CrmExit.USAGE, "--" + name + " is missing"));
        }

        /** Which of these options was given. The default is the first. */
        String oneOf(String... names) {
            var given = List.of(names).stream().filter(this::has).toList();
            if (given.size() > 1) {
                throw new Refused(CrmExit.USAGE, "--" + String.join(" and --", given)
                        + " cannot be combined");
            }
            return given.isEmpty() ? names[0] : given.getFirst();
        }
    }

    /**
     * Parses the arguments and keeps those that are not options. Throws {@link Refused} for an unknown option
     * or a missing value.
     */
    Given parse(List<String> arguments) {
        var given = new Given(new TreeMap<>(), new ArrayList<>());
        var words = new ArrayList<>(arguments);
        while (!words.isEmpty()) {
            var word = words.removeFirst();
            if (word.equals("--")) {
                given.rest().addAll(words);
                words.clear();
            } else if (word.startsWith("--")) {
                parseLong(word, words, given);
            } else if (word.startsWith("-") && word.length() > 1) {
                parseShort(word, words, given);
            } else {
                given.rest().add(word);
            }
        }
        return given;
    }

    private void parseLong(String word, List<String> next, Given given) {
        int equals = word.indexOf('=');
        var name = equals < 0 ? word : word.substring(0, equals);
        var option = option(name);
        if (equals < 0) {
            add(given, option, valueOf(name, option, next));
        } else if (option.value() == Value.NONE) {
            throw new Refused(CrmExit.USAGE, name + " takes no value");
        } else {
            add(given, option, word.substring(equals + 1));
        }
    }

    /** Parses grouped short options. The first one that takes a value gets the rest of the word. */
    private void parseShort(String word, List<String> next, Given given) {
        for (int i = 1; i < word.length(); i++) {
            var name = "-" + word.charAt(i);
            var option = option(name);
            if (option.value() != Value.NONE && i + 1 < word.length()) {
                add(given, option, word.substring(i + 1));
                return;
            }
            add(given, option, valueOf(name, option, next));
        }
    }

    private Option option(String name) {
        var option = options.get(name);
        if (option == null) {
            throw new Refused(CrmExit.USAGE, "there is no option " + name
                    + (name.startsWith("--") ? Suggestion.hint(name, options.keySet()) : ""));
        }
        return option;
    }

    private static String valueOf(String name, Option option, List<String> next) {
        return switch (option.value()) {
            case NONE -> "";
            case PERHAPS -> next.isEmpty() || next.getFirst().startsWith("-") ? "" : next.removeFirst();
            case GIVEN -> {
                if (next.isEmpty()) {
                    throw new Refused(CrmExit.USAGE, name + " needs a value");
                }
                yield next.removeFirst();
            }
        };
    }

    private static void add(Given given, Option option, String value) {
        given.values().computeIfAbsent(option.name(), _ -> new ArrayList<>()).add(value);
    }
}
