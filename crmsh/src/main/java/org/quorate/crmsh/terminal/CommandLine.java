package org.quorate.crmsh.terminal;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.crmsh.client.Remote;
import org.quorate.crmsh.commands.session.Preference;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.commands.session.ShellOptions.Flag;
import org.quorate.crmsh.commands.session.UserPreferences;
import org.quorate.model.text.Durations;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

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
    /** In crmsh, -d and -R print the Pacemaker tools that it runs. This shell runs none, and ignores them. */
    private static final OptionParser KNOWN = new OptionParser().endingAtFirstWord().flag("force", "-F")
            .flag("wait", "-w").flag("no", "-n").flag("debug", "-d").flag("regression-tests", "-R")
            .flag("help", "-h").flag("version").value("file", "-f").value("timeout", "-t")
            .value("message", "-m").value("display", "-D").value("cib", "-c").value("opt", "-o")
            .value("history", "-H").value("socket").value("settings").value("host");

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
            var given = KNOWN.parse(arguments);
            return given.has("version") ? new Result.ShowVersion() : new Result.Run(of(given, environment));
        } catch (Refusal | OptionParser.Misuse | IllegalArgumentException e) {
            return new Result.Wrong(String.valueOf(e.getMessage()).replace("\n", "; "));
        }
    }

    private static CommandLine of(Given given, Map<String, String> environment) {
        var flags = EnumSet.noneOf(Flag.class);
        var preferences = UserPreferences.of(environment);
        for (var use : given.uses()) {
            switch (use.name()) {
                case "force" -> flags.add(Flag.FORCE);
                case "wait" -> flags.add(Flag.WAIT);
                case "no" -> flags.add(Flag.NO);
                case "display" -> preferences = preferences.with(Preference.OUTPUT, use.value());
                case "opt" -> preferences = preferences.with(use.value());
                default -> {
                    // Of the others only the last value counts.
                }
            }
        }
        var options = new ShellOptions(flags,
                given.text("timeout").map(CommandLine::limit).orElse(ShellOptions.LIMIT),
                given.text("message").orElse(""), given.text("settings").map(Path::of).orElse(null),
                given.text("socket").map(Path::of).orElse(null), preferences);
        var remote = given.text("host")
                .map(host -> Remote.of(host, environment.getOrDefault("QUORATE_TOKEN", "")));
        var words = given.has("help")
                ? Stream.concat(Stream.of("--help"), given.words().stream()).toList()
                : given.words();
        return new CommandLine(options, given.text("file").orElse(""), colours(preferences),
                given.text("cib").orElse(environment.getOrDefault("CIB_shadow", "")),
                given.text("history").orElse(""), remote, words);
    }

    private static Duration limit(String text) {
        return Durations.parse(text).filter(limit -> limit.isPositive() && limit.compareTo(LONGEST) <= 0)
                .orElseThrow(() -> Refusal
                        .usage("'" + text + "' is not a time of at most 10min (60s, 2min, ...)"));
    }

    private static Colours colours(UserPreferences preferences) {
        if (preferences.hasOutput("color-always")) {
            return Colours.ALWAYS;
        }
        return preferences.hasOutput("color") ? Colours.AUTO : Colours.NEVER;
    }
}
