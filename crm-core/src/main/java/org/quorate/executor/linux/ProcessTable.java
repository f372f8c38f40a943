package org.quorate.executor.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads {@code /proc}. Processes that exit meanwhile are skipped. */
public final class ProcessTable {

    private static final Path PROC = Path.of("/proc");
    /** The limit of processes whose children are followed. */
    private static final int LARGEST_FAMILY = 10_000;
    /** The unit of start times. USER_HZ is the same on every processor that Java runs on. */
    private static final int MS_PER_TICK = 10;
    /** From linux/sched.h: the process was forked, and has run no other program since. */
    private static final long PF_FORKNOEXEC = 0x40;
    private static final Pattern UNIT = Pattern.compile("(?m)^\\d+:(?:name=systemd)?:.*/([^/]+\\.service)$");

    private ProcessTable() {}

    /**
     * The fields of {@code /proc/PID/stat} (proc(5)).
     *
     * @param startTicks the start time in clock ticks since boot; with the pid it identifies a process
     *     uniquely
     */
    public record Stat(long pid, char state, long parent, long group, long session, long startTicks) {

        /** The command name in the second field may hold blanks and parentheses: count from the last one. */
        public static Optional<Stat> parse(String line) {
            int close = line.lastIndexOf(')');
            int open = line.indexOf(' ');
            if (close < 0 || open < 0) {
                return Optional.empty();
            }
            var fields = line.substring(close + 1).strip().split(" ", 21);
            if (fields.length < 20) {
                return Optional.empty();
            }
            try {
                return Optional.of(new Stat(Long.parseLong(line.substring(0, open)), fields[0].charAt(0),
                        Long.parseLong(fields[1]), Long.parseLong(fields[2]), Long.parseLong(fields[3]),
                        Long.parseLong(fields[19])));
            } catch (NumberFormatException e) {
                return Optional.empty();
            }
        }

        public boolean isZombie() {
            return state == 'Z' || state == 'X';
        }
    }

    public static Optional<Stat> stat(long pid) {
        try {
            return Stat.parse(Posix.read(PROC.resolve(pid + "/stat")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The program name of a process, at most 15 characters; empty if it has exited. */
    public static String name(long pid) {
        try {
            return Files.readString(PROC.resolve(pid + "/comm"), StandardCharsets.ISO_8859_1).strip();
        } catch (IOException e) {
            return "";
        }
    }

    /** False while the daemon has no descriptor left. Every process then seems to have exited. */
    public static boolean isReadable() {
        return stat(ProcessHandle.current().pid()).isPresent();
    }

    /** The pid and the program, for a message. */
    public static String describe(long pid) {
        return "process " + pid + " (" + name(pid).replaceAll("[^ -~]", "?") + ")";
    }

    /** The start time that a process would get now. */
    public static long ticksNow() {
        return ticks(Posix.bootTime());
    }

    public static long ticks(Duration time) {
        return time.toMillis() / MS_PER_TICK;
    }

    /** The command line, with the program; none if the process has exited. */
    public static List<String> arguments(long pid) {
        var line = read(pid, "cmdline");
        return line.isEmpty() ? List.of() : List.of(line.split("\0"));
    }

    /** Whether the process has run a program since it was forked. */
    public static boolean hasRunAProgram(long pid) {
        var line = read(pid, "stat");
        var fields = line.substring(line.lastIndexOf(')') + 1).strip().split(" ", 8);
        return fields.length == 8 && (Long.parseLong(fields[6]) & PF_FORKNOEXEC) == 0;
    }

    /** The service unit of systemd in whose control group the process is. */
    public static Optional<String> unit(long pid) {
        return UNIT.matcher(groups(pid)).results().map(line -> line.group(1)).findFirst();
    }

    /** The text of {@code /proc/PID/cgroup}. */
    public static String groups(long pid) {
        return read(pid, "cgroup");
    }

    private static String read(long pid, String file) {
        try {
            return Posix.read(PROC.resolve(pid + "/" + file));
        } catch (IOException e) {
            return "";
        }
    }

    /** All processes but zombies. */
    static List<Stat> all() {
        return among(_ -> true);
    }

    /** The processes whose pids pass the test, but no zombies. The others are not read. */
    public static List<Stat> among(LongPredicate pids) {
        return Stream.ofNullable(PROC.toFile().list()).flatMap(Stream::of)
                .filter(name -> Character.isDigit(name.charAt(0))).mapToLong(Long::parseLong).filter(pids)
                .mapToObj(ProcessTable::stat).flatMap(Optional::stream).filter(stat -> !stat.isZombie())
                .toList();
    }

    /** These pids and their descendants. Empty if the kernel lists no children, or they are too many. */
    public static Optional<Set<Long>> families(List<Long> ancestors) {
        var found = new HashSet<>(ancestors);
        var next = new ArrayDeque<>(ancestors);
        while (!next.isEmpty() && found.size() <= LARGEST_FAMILY) {
            children(next.remove()).filter(found::add).forEach(next::add);
        }
        return next.isEmpty() && Files.exists(PROC.resolve("thread-self/children"))
                ? Optional.of(found)
                : Optional.empty();
    }

    /** None if the kernel lists no children. */
    public static Stream<Long> children(long pid) {
        return Stream.ofNullable(PROC.resolve(pid + "/task").toFile().listFiles()).flatMap(Stream::of)
                .flatMap(thread -> children(thread.toPath()));
    }

    private static Stream<Long> children(Path thread) {
        try {
            return Stream.of(Posix.read(thread.resolve("children")).split(" ", -1))
                    .filter(pid -> !pid.isBlank())
                    .map(Long::valueOf);
        } catch (IOException e) {
            return Stream.of();
        }
    }

    /** The environment a process was started with; empty when it may not be read. */
    public static List<String> environment(long pid) {
        try {
            return List.of(Files.readString(PROC.resolve(pid + "/environ"), StandardCharsets.ISO_8859_1)
                    .split("\0"));
        } catch (IOException e) {
            return List.of();
        }
    }
}
