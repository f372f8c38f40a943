package org.quorate.agent;

import java.util.regex.Pattern;

/**
 * Recognizes that this machine has run out of processes, descriptors or memory. A look that failed for that
 * reason says nothing of its service (docs/design/executor.md).
 */
public final class Shortage {

    /** How the reason begins when the daemon, or an agent's shell, could start no process. */
    public static final String NO_PROCESS = "cannot start a process: ";
    /**
     * The words of dash, bash, BusyBox and the dynamic linker. Bash says "fork: retry:" while it may still
     * succeed, and a server's own complaint, which an agent passes on, is about the service. Neither matches.
     */
    private static final Pattern OF_A_SHELL = Pattern.compile("(?m)^[^:\\n]*: (?:(?:line )?\\d+: )?("
            + "Cannot fork|Pipe call failed|can't fork.*|(?:fork|pipe error): (?!retry).*"
            + "|error while loading shared libraries: .*(?:Error 2[34]|Too many open files.*"
            + "|Cannot allocate memory|failed to map segment.*))$");
    private static final Pattern OF_THE_DAEMON = Pattern
            .compile(NO_PROCESS + "|Too many open files|Cannot allocate memory");

    private Shortage() {}

    /** The first line in which a script's shell says that it could not run a command; empty if none. */
    public static String complaintIn(String stderr) {
        var line = OF_A_SHELL.matcher(stderr);
        return line.find() ? line.group(1) : "";
    }

    /** Whether the daemon's own reason for a failure names a shortage. */
    public static boolean explains(String why) {
        return OF_THE_DAEMON.matcher(why).find();
    }
}
