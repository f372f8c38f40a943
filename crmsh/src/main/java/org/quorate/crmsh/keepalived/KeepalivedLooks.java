package org.quorate.crmsh.keepalived;

import java.util.regex.Pattern;

/** The commands that test whether keepalived runs. After the move it does not, so they fail on every node. */
final class KeepalivedLooks {

    private static final String PROGRAM = "(?:(?:[/\\w]*/)?sudo\\s+)?(?:/[/\\w.]*/)?";
    private static final String OPTIONS = "(?:\\s+--?[\\w=-]+)*";
    private static final String NAME = "\\s+[\"']?(?:/[/\\w]*/)?keepalived(?:\\.service)?[\"']?";
    private static final String LOOK = "(?:(?:killall|pkill)" + OPTIONS + "\\s+-(?:s\\s*)?0" + OPTIONS + NAME
            + "|(?:pidof|pgrep)" + OPTIONS + NAME
            + "|systemctl" + OPTIONS + "\\s+(?:is-active|status)" + OPTIONS + NAME
            + "|service" + NAME + "\\s+status|keepalived\\s+status"
            + "|ps" + OPTIONS + "\\s+-C" + NAME + ")" + OPTIONS;
    private static final Pattern WHOLE = Pattern.compile(PROGRAM + LOOK + "(?:\\s*[12&]?>\\s*\\S+)*");
    private static final Pattern PART = Pattern.compile(
            "(?m)^[^#\\n]*?\\b(?:" + LOOK + "|ps\\b[^|\\n]*\\|\\s*e?grep" + OPTIONS + NAME + ")(?![\\w.-])");

    private KeepalivedLooks() {}

    /** Whether the command does nothing else. */
    static boolean is(String command) {
        return WHOLE.matcher(command.strip()).matches();
    }

    static boolean areIn(String script) {
        return PART.matcher(script).find();
    }
}
