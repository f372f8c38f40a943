package org.quorate.crmsh.keepalived;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agent.check.KeepalivedStops;
import org.quorate.crmsh.imported.Word;
import org.quorate.crmsh.lint.MachineFacts;
import org.quorate.crmsh.lint.MachineFacts.Look;
import org.quorate.model.text.ShellWord;

/** Turns the commands of keepalived, which it runs without a shell, into shell commands. */
final class ScriptCommands {

    private static final Pattern WORD = Pattern.compile("(?:[^\\s'\"]++|'[^']*+'|\"[^\"]*+\"|['\"])++");
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");
    /** A word that makes sense only to a shell. */
    private static final Pattern OPERATOR = Pattern.compile("\\|\\|?|&&?|\\d?[<>].*|&>.*|[^'\"]*;");

    private ScriptCommands() {}

    /**
     * Quotes each word that a shell would change. A command with a pipe or a redirection was written for
     * keepalived 1, which had a shell, and keeps it.
     */
    static String of(Word command, ImportProblems findings) {
        var words = words(command.text());
        var operator = words.stream().filter(OPERATOR.asMatchPredicate()).findFirst();
        if (operator.isEmpty()) {
            return words.stream().map(ScriptCommands::quoted).collect(Collectors.joining(" "));
        }
        if (!command.text().strip().startsWith("<")) {
            findings.leaveOut(command,
                    "a shell runs this command, as under keepalived 1; keepalived 2 passes '"
                            + operator.get() + "' to the program as an argument");
        }
        // On Red Hat's systems sh is bash.
        return command.text().contains("/dev/tcp/") || command.text().contains("/dev/udp/")
                ? "bash -c " + ShellWord.of(command.text().strip())
                : command.text().strip();
    }

    /** The script's text, from its place on this machine, or else from the folder of the node's file. */
    static Optional<String> text(Word command, NodeConf machine, MachineFacts files) {
        var path = KeepalivedStops.call(command.text().strip()).file();
        var folder = machine.file().substring(0, machine.file().lastIndexOf('/') + 1);
        return Stream.of(path, folder + path.substring(path.lastIndexOf('/') + 1))
                .filter(_ -> path.startsWith("/"))
                .map(files::look)
                .flatMap(look -> look instanceof Look.Found(var script) ? script.stream() : Stream.empty())
                .findFirst();
    }

    static boolean needsShell(Word command) {
        return words(command.text()).stream().anyMatch(OPERATOR.asMatchPredicate());
    }

    /** The user of a script: its own, or else the node's {@code script_user}. Empty for root. */
    static Optional<String> user(Optional<Word> own, NodeConf machine) {
        return own.or(() -> machine.global("script_user").flatMap(line -> line.argument(0))).map(Word::text)
                .filter(user -> !user.equals("root"));
    }

    private static List<String> words(String command) {
        return WORD.matcher(command).results().map(MatchResult::group).toList();
    }

    private static String quoted(String word) {
        return ShellWord.of(QUOTED.matcher(word).replaceAll("$1$2"));
    }
}
