package org.quorate.crmsh.lint;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Estimates whether a shell script can fail. It counts as always succeeding only if every path ends by just
 * printing a message.
 */
final class ShellText {

    private static final Pattern FAILS = Pattern
            .compile("(^|[\\s;&|{(])(exit|return)\\s+(\"?\\$(?!\\?)|[1-9])|(^|\\s)set\\s+-\\w*e");
    /** Commands that do not fail. */
    private static final Pattern NEVER_FAILS = Pattern
            .compile("(echo|printf|log|logger|log_\\w+|true|exit\\s+0|return\\s+0)\\b.*|:");
    /** Exits with the status of the previous command. */
    private static final Pattern SAME = Pattern.compile("(exit|return)(\\s+\"?\\$\\?\"?)?");
    /** The words that end a path after a command. */
    private static final Pattern ENDS = Pattern.compile("(else|elif\\b.*|fi|esac|;;|\\})");
    private static final Pattern STATUS = Pattern
            .compile("(?m)^\\s*\\(?[\\w|\"' ]*\\bstatus\\b[\\w|\"' ]*\\)");

    private ShellText() {}

    /** Whether the script as a whole always succeeds. */
    static boolean onlySucceeds(String text) {
        return endsOnlyInMessages(commands(text));
    }

    /** Examines the {@code status} branch of an init script. */
    static boolean statusOnlySucceeds(String text) {
        return statusPart(text).filter(ShellText::endsOnlyInMessages).isPresent();
    }

    private static Optional<List<String>> statusPart(String text) {
        var branch = STATUS.matcher(text);
        if (!branch.find()) {
            return Optional.empty();
        }
        var commands = untilItsEnd(commands(text.substring(branch.end())));
        if (commands.size() == 1 && commands.getFirst().matches("\\w+")) {
            return function(text, commands.getFirst());
        }
        return Optional.of(commands);
    }

    /** A branch can have a {@code case} of its own, with more branches. */
    private static List<String> untilItsEnd(List<String> commands) {
        int depth = 0;
        for (int i = 0; i < commands.size(); i++) {
            var command = commands.get(i);
            if (depth == 0 && (command.equals(";;") || command.equals("esac"))) {
                return commands.subList(0, i);
            }
            depth += command.startsWith("case ") ? 1 : command.equals("esac") ? -1 : 0;
        }
        return commands;
    }

    private static Optional<List<String>> function(String text, String name) {
        var head = Pattern.compile("(?m)^\\s*(function\\s+)?" + name + "\\s*(\\(\\s*\\))?\\s*\\{")
                .matcher(text);
        if (!head.find()) {
            return Optional.empty();
        }
        int end = text.indexOf("\n}", head.end());
        return end < 0 ? Optional.empty() : Optional.of(commands(text.substring(head.end(), end)));
    }

    /** Splits a script into commands and drops its comments. */
    private static List<String> commands(String text) {
        return text.replaceAll("(?m)(^|\\s)#.*$", "").replace(";;", "\n;;\n").replaceAll("(?<!;);(?!;)", "\n")
                .lines().map(String::strip).filter(line -> !line.isEmpty() && !line.equals("then"))
                .filter(line -> !SAME.matcher(line).matches()).toList();
    }

    private static boolean endsOnlyInMessages(List<String> commands) {
        if (commands.isEmpty() || commands.stream().anyMatch(line -> FAILS.matcher(line).find())) {
            return false;
        }
        for (int i = 0; i < commands.size(); i++) {
            boolean isLast = i + 1 == commands.size();
            boolean endsAWay = isLast || ENDS.matcher(commands.get(i + 1)).matches();
            if (endsAWay && !ENDS.matcher(commands.get(i)).matches()
                    && !NEVER_FAILS.matcher(commands.get(i)).matches()) {
                return false;
            }
        }
        return true;
    }
}
