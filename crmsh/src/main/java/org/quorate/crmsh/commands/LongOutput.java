package org.quorate.crmsh.commands;

import java.util.Set;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.ShellCommand;

/** The commands whose output goes through a pager. None of them asks a question or shows progress. */
final class LongOutput {

    private static final Set<String> COMMANDS = Set.of("configure show", "configure diff", "cib diff",
            "cibstatus show", "ra info", "ra list", "resource operations", "resource scores", "script show",
            "changes list", "changes show", "changes diff", "changes blame", "history events",
            "history incident", "history transition", "history transitions", "history log", "history node",
            "history resource", "history show", "history diff");

    private LongOutput() {}

    static boolean isOf(Level level, ShellCommand command) {
        return COMMANDS.contains(level.name() + " " + command.name());
    }
}
