package org.quorate.agent.check;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commands with which a shell script stops keepalived. Many check scripts do that instead of failing, and
 * exit with 0.
 */
public final class KeepalivedStops {

    private static final String BEFORE = "(?m)(^|[;&|({]|\\b(?:then|do|else)[ \\t])([ \\t]*+)"
            + "(?:(?:[/\\w]*/)?sudo[ \\t]+)?(?:/[/\\w.]*/)?";
    private static final String OPTIONS = "(?:[ \\t]+--?[\\w=-]+)*";
    /** The signals that end it. Others make it reload, or only test that it runs. */
    private static final String DEADLY = "(?:[ \\t]+(?:-s[ \\t]+|-)"
            + "(?:2|9|15|(?:SIG)?(?:INT|KILL|TERM)|[fqwx]+))*";
    private static final String NAME = "[ \\t]+[\"']?keepalived(?:\\.service)?[\"']?";
    private static final String ITS_PID = "[ \\t]+\"?(?:`[^`\\n]*keepalived[^`\\n]*`"
            + "|\\$\\([^()\\n]*keepalived[^()\\n]*\\))\"?";
    private static final Pattern STOP = Pattern.compile(BEFORE + "(?:"
            + "systemctl" + OPTIONS + "[ \\t]+(?:stop|kill)" + OPTIONS + NAME + OPTIONS
            + "|(?:(?:rc-)?service|invoke-rc\\.d)" + NAME + "[ \\t]+stop"
            + "|keepalived[ \\t]+stop"
            + "|(?:killall|pkill)" + DEADLY + NAME
            + "|kill" + DEADLY + ITS_PID + ")(?![\\w.-])");
    private static final Pattern SHELL = Pattern
            .compile("(?:\\S*/env[ \\t]+|\\S*/)?(?:ba|da|a|k|z)?sh(?:[ \\t]+-\\w+)*");

    private KeepalivedStops() {}

    public static boolean areIn(String script) {
        return STOP.matcher(script).find();
    }

    /** The script, which kills its own shell where it would stop keepalived. That works in a subshell too. */
    public static String replacedIn(String script) {
        return STOP.matcher(script).replaceAll("$1$2" + Matcher.quoteReplacement("kill $$"));
    }

    /** The shell that runs a script, with its options. Empty if the first line names another language. */
    public static Optional<String> shellOf(String script) {
        var first = script.startsWith("#!")
                ? script.lines().findFirst().orElseThrow().substring(2)
                : "/bin/sh";
        return Optional.of(first.strip()).filter(SHELL.asMatchPredicate());
    }

    /** Splits a command that runs a script, directly or by naming a shell. */
    public static Call call(String command) {
        var shell = SHELL.matcher(command);
        return shell.lookingAt() && command.startsWith(" ", shell.end())
                ? new Call(Optional.of(shell.group()), command.substring(shell.end()).strip())
                : new Call(Optional.empty(), command);
    }

    /** A call of a script. Its {@code script} is the file and its arguments. */
    public record Call(Optional<String> shell, String script) {

        public String file() {
            return script.split("\\s", 2)[0];
        }
    }
}
