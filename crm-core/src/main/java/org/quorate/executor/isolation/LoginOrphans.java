package org.quorate.executor.isolation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;

/**
 * Finds what {@code su} has taken out of a unit of systemd. PAM moves such a process into a login session,
 * and a unit has no keeper. So once its parent has ended, only the time of its start links it to the unit.
 */
final class LoginOrphans {

    /** Logind numbers a session with a "c" if no user has logged in for it. */
    private static final Pattern SESSION_OF_A_SERVICE = Pattern.compile("(?m)/session-c\\d+\\.scope$");

    /** How far the starts of the unit and of the process may lie apart. */
    private static final Duration TOGETHER = Duration.ofSeconds(8);

    private LoginOrphans() {}

    /** Such a process that began together with the oldest of these, and that no resource holds. */
    static Optional<Stat> beside(List<Stat> leaders, Set<Long> held) {
        return leaders.stream().map(Stat::startTicks).min(Long::compare)
                .flatMap(began -> ProcessTable.children(1).filter(pid -> !held.contains(pid))
                        .flatMap(pid -> ProcessTable.stat(pid).stream())
                        .filter(orphan -> Math.abs(orphan.startTicks() - began) <= ProcessTable
                                .ticks(TOGETHER))
                        .filter(orphan -> SESSION_OF_A_SERVICE.matcher(ProcessTable.groups(orphan.pid()))
                                .find())
                        .findFirst());
    }
}
