package org.quorate.crmsh.terminal;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.crmsh.client.Remote;
import org.quorate.crmsh.commands.session.Preference;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.commands.session.ShellOptions.Flag;
import org.quorate.crmsh.commands.session.UserPreferences;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Suggestion;

/**
 * The arguments of {@code crm}: options, then words.
 *
 * @param script a file of commands, {@code -} for standard input; empty: none
 * @param shadow the shadow CIB to work on; empty: the cluster
 * @param history the report that {@code history} reads; empty: the cluster
 */
record CommandLine(ShellOptions options, String script, Colours colours, String shadow, String history,
        Optional<Remote> remote, List<String> words) {

    private static final Duration LONGEST = Duration.ofMinutes(10);
    private static final Set<String> WITH_VALUE = Set.of("-f", "--file", "-t", "--timeout", "-m", "--message",
            "--socket", "--settings", "-D", "--display", "-c", "--cib", "-o", "--opt", "-H", "--history",
            "--host");
    private static final List<String> LONG = List.of("--file", "--force", "--wait", "--timeout", "--message",
            "--socket", "--settings", "--display", "--cib", "--version", "--help", "--no", "--opt", "--host");

    /** When to use colours. */
    enum Colours {
        AUTO, ALWAYS, NEVER
    }

    /** The result of parsing the arguments. */
    sealed interface Result {

        record Run(CommandLine line) implements Result {}

        record ShowVersion() implements Result {}

        record Wrong(String message) implements Result {}
    }

    ShellOptions atPrompt() {
        var flags = EnumSet.of(Flag.PROMPT);
        flags.addAll(options.flags());
        return new ShellOptions(flags, options.limit(), options.message(), options.settings(),
                options.socket(),
                options.preferences());
    }

    static Result parse(List<String> arguments) {
        return parse(arguments, System.getenv());
    }

    static Result parse(List<String> arguments, Map<String, String> environment) {
        try {
            return new Reading(arguments, environment).read();
        } catch (Refusal refusal) {
            return new Result.Wrong(String.join("; ", refusal.lines()));
        }
    }

    /** Reads options one by one. */
    private static final class Reading {

        private final List<String> arguments;
        private final Set<Flag> flags = EnumSet.noneOf(Flag.class);
        private Duration limit = ShellOptions.LIMIT;
        private String message = "";
        private String script = "";
        private UserPreferences preferences;
        private String shadow;
        private String history = "";
        private @Nullable Path settings;
        private @Nullable Path socket;
        private final String token;
        private Optional<Remote> remote = Optional.empty();
        private int at;

        Reading(List<String> arguments, Map<String, String> environment) {
            this.preferences = UserPreferences.of(environment);
            this.shadow = environment.getOrDefault("CIB_shadow", "");
            this.token = environment.getOrDefault("QUORATE_TOKEN", "");
            this.arguments = arguments;
        }

        Result read() {
            while (at < arguments.size() && arguments.get(at).startsWith("-") && !isHelp(arguments.get(at))) {
                var option = arguments.get(at++);
                if (option.equals("--version")) {
                    return new Result.ShowVersion();
                }
                var wrong = WITH_VALUE.contains(name(option)) ? withValue(option) : flag(option);
                if (!wrong.isEmpty()) {
                    return new Result.Wrong(wrong);
                }
            }
            return new Result.Run(
                    new CommandLine(new ShellOptions(flags, limit, message, settings, socket, preferences),
                            script,
                            colours(), shadow, history, remote,
                            List.copyOf(arguments.subList(at, arguments.size()))));
        }

        private Colours colours() {
            if (preferences.hasOutput("color-always")) {
                return Colours.ALWAYS;
            }
            return preferences.hasOutput("color") ? Colours.AUTO : Colours.NEVER;
        }

        private static boolean isHelp(String option) {
            return option.equals("-h") || option.equals("--help");
        }

        private static String name(String option) {
            int equals = option.startsWith("--") ? option.indexOf('=') : -1;
            return equals < 0 ? option : option.substring(0, equals);
        }

        private String flag(String option) {
            switch (option) {
                case "-F", "--force" -> flags.add(Flag.FORCE);
                case "-w", "--wait" -> flags.add(Flag.WAIT);
                case "-n", "--no" -> flags.add(Flag.NO);
                case "-d", "--debug", "-R", "--regression-tests" -> {
                    // In crmsh these print the Pacemaker tools that it runs. This shell runs none.
                }
                default -> {
                    return "unknown option '" + option + "'" + Suggestion.hint(option, LONG);
                }
            }
            return "";
        }

        private String withValue(String option) {
            var name = name(option);
            if (name.equals(option) && at >= arguments.size()) {
                return "the value of " + option + " is missing";
            }
            var value = name.equals(option) ? arguments.get(at++) : option.substring(name.length() + 1);
            switch (name) {
                case "-f", "--file" -> script = value;
                case "-m", "--message" -> message = value;
                case "-c", "--cib" -> shadow = value;
                case "-H", "--history" -> history = value;
                case "--host" -> {
                    try {
                        remote = Optional.of(Remote.of(value, token));
                    } catch (IllegalArgumentException e) {
                        return String.valueOf(e.getMessage());
                    }
                }
                case "--socket" -> socket = Path.of(value);
                case "--settings" -> settings = Path.of(value);
                case "-D", "--display" -> preferences = preferences.with(Preference.OUTPUT, value);
                case "-o", "--opt" -> preferences = preferences.with(value);
                default -> {
                    var parsed = Durations.parse(value);
                    if (parsed.isEmpty() || !parsed.get().isPositive()
                            || parsed.get().compareTo(LONGEST) > 0) {
                        return "'" + value + "' is not a time of at most 10min (60s, 2min, ...)";
                    }
                    limit = parsed.get();
                }
            }
            return "";
        }
    }
}
