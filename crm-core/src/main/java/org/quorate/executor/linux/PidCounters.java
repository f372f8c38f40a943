package org.quorate.executor.linux;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * How far the kernel has come in giving out pids. What an agent starts has a later one, so a search for that
 * need not read the machine's other processes.
 *
 * @param forks the number of processes and threads that were created since the boot
 */
public record PidCounters(long lastPid, long forks) {

    /**
     * Pids are given out in a circle. With fewer forks than this part of it, the kernel has not gone round.
     */
    private static final int PART_OF_A_ROUND = 8;
    /** How many pids may be given out during a search. */
    private static final int AHEAD = 256;
    private static final String FORKS = "processes ";

    /** Empty if the kernel does not tell. */
    public static Optional<PidCounters> now() {
        try {
            long lastPid = number("ns_last_pid");
            return Posix.read(Path.of("/proc/stat")).lines().filter(line -> line.startsWith(FORKS))
                    .findFirst()
                    .map(line -> new PidCounters(lastPid, Long.parseLong(line.substring(FORKS.length()))));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static long number(String name) throws IOException {
        return Long.parseLong(Posix.read(Path.of("/proc/sys/kernel", name)).strip());
    }

    /** As the guardian reads it. */
    public String text() {
        return lastPid + " " + forks;
    }

    /** A test that every pid passes which was given out since these counters were read, up to now. */
    public LongPredicate newerPids() {
        try {
            long circle = number("pid_max");
            return now().map(later -> until(later, circle)).orElse(_ -> true);
        } catch (IOException | NumberFormatException _) {
            return _ -> true;
        }
    }

    /** The range reaches beyond the later counters, for what is forked during the search. */
    LongPredicate until(PidCounters later, long circle) {
        long part = circle / PART_OF_A_ROUND;
        long span = Math.floorMod(later.lastPid - lastPid, circle) + Math.min(part, AHEAD);
        return later.forks - forks > part
                ? _ -> true
                : pid -> Math.floorMod(pid - lastPid - 1, circle) < span;
    }
}
