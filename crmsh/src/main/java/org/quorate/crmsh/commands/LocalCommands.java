package org.quorate.crmsh.commands;

import java.util.Set;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;

/**
 * The commands that act on the machine where they are typed. With {@code --host} that would be the wrong one.
 */
final class LocalCommands {

    private static final Set<String> OF_CLUSTER = Set.of("status", "health", "wait", "wait_for_startup",
            "token", "rotate-keys",
            "restrict-arbiter", "force-quorum", "remove");
    private static final Set<String> OTHERS = Set.of(" report", "maintenance action", "history log",
            "node server", "configure rsctest", "sbd status");

    private LocalCommands() {}

    static void refuseIfRemote(Session session, Level level, ShellCommand command) {
        var name = level.name() + " " + command.name();
        if (session.place().remote().isPresent() && (level.name().equals("cluster")
                ? !OF_CLUSTER.contains(command.name())
                : OTHERS.contains(name))) {
            throw Refusal.because(name.strip()
                    + " works on the machine where it is typed, so not with --host; type it on a node");
        }
    }
}
