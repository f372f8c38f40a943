package org.quorate.membership.priority;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.libc.LibcFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests real-time priority for the few threads whose delay would end a lease. It uses
 * sched_setscheduler(2) with round robin; child threads and processes do not inherit it. This needs root,
 * CAP_SYS_NICE or RLIMIT_RTPRIO, and a control group with real-time bandwidth. If it is refused, the thread
 * gets the lowest niceness. If that is refused too, the thread keeps its priority.
 *
 * <p>With one processor, only niceness is requested. The JVM waits for other threads by spinning in places,
 * and a real-time thread that spins keeps the awaited thread off the only processor. The same holds for
 * a JVM with {@link #SEVERAL_NODES}: their threads reach such a place together, and take every processor.
 */
public final class RealTime {

    /** The priority of each kind of thread. The higher one runs first. */
    public enum Level {

        /** The thread that runs this node's step and extends the guardian's deadline. */
        DECISIONS(1),
        /**
         * The thread that renews the lease and answers other nodes. The VM thread gets this priority too,
         * because all threads wait for it.
         */
        HEARTBEATS(2);

        private final int priority;

        Level(int priority) {
            this.priority = priority;
        }
    }

    /** The highest priority requested. RLIMIT_RTPRIO must allow it. */
    public static final int HIGHEST = Level.HEARTBEATS.priority;
    /** A system property. It is true in a JVM that runs more than one node: a test or a training run. */
    public static final String SEVERAL_NODES = "quorate.several-nodes";
    /** Such a thread weighs as much as nine others. At -20 a service beside it would get 1 % of the time. */
    static final int COMPUTING_NICENESS = -10;

    private static final Logger LOG = LoggerFactory.getLogger(RealTime.class);
    private static final Map<String, Long> SCHED_SETSCHEDULER = Map.of("amd64", 144L, "aarch64", 119L);
    private static final SymbolLookup LIBC = Linker.nativeLinker().defaultLookup();
    private static final LibcFunction GET_PRIORITY = LibcFunction.named("getpriority");
    private static final int CALLING_THREAD = 0;
    private static final int SCHED_OTHER = 0;
    private static final int SCHED_RR = 2;
    private static final int SCHED_RESET_ON_FORK = 0x40000000;
    private static final int PRIO_PROCESS = 0;
    private static final int LOWEST_NICENESS = -20;
    private static final Path THREADS = Path.of("/proc/self/task");
    /** The HotSpot thread that runs safepoints and, with the serial collector, garbage collection. */
    private static final String VIRTUAL_MACHINE = "VM Thread";

    private RealTime() {}

    /** Requests real-time priority for the calling thread and returns the priority granted. */
    public static ThreadPriority askForThisThread(Level level) {
        return Boolean.getBoolean(SEVERAL_NODES)
                ? favour(CALLING_THREAD, LOWEST_NICENESS, LIBC)
                : ask(CALLING_THREAD, level, LIBC);
    }

    /**
     * Requests a low niceness for the calling thread and returns the priority granted. This is for
     * threads that compute for a long time. Children do not inherit it.
     */
    public static ThreadPriority favourThisThread() {
        return favour(CALLING_THREAD, COMPUTING_NICENESS, LIBC);
    }

    /**
     * Requests real-time priority for HotSpot's VM thread and returns the priority granted. With several
     * nodes it gets none, because it ends a training run with seconds of work.
     */
    public static ThreadPriority askForVirtualMachine() {
        return virtualMachine().filter(_ -> !Boolean.getBoolean(SEVERAL_NODES))
                .map(thread -> ask(thread, Level.HEARTBEATS, LIBC)).orElse(ThreadPriority.NONE);
    }

    static Optional<Integer> virtualMachine() {
        return threads().stream().filter(RealTime::isVirtualMachine).findFirst();
    }

    private static boolean isVirtualMachine(int thread) {
        try {
            return Files.readString(THREADS.resolve(thread + "/comm")).strip().equals(VIRTUAL_MACHINE);
        } catch (IOException _) {
            return false; // It has ended.
        }
    }

    /** Gives the niceness of {@link #favourThisThread} to each thread that has nothing better. */
    static synchronized void favourOtherThreads() {
        for (int thread : threads()) {
            if (GET_PRIORITY.call(PRIO_PROCESS, thread) > COMPUTING_NICENESS) {
                favour(thread, COMPUTING_NICENESS, LIBC);
            }
        }
    }

    private static List<Integer> threads() {
        try (var threads = Files.list(THREADS)) {
            return threads.map(thread -> Integer.valueOf(thread.getFileName().toString())).toList();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("the threads of this process cannot be listed: {}", e.getMessage());
            return List.of();
        }
    }

    /**
     * The request fails harmlessly if the thread has ended meanwhile. A real-time thread has no use for its
     * niceness, but {@link #favourOtherThreads} knows it by that.
     */
    static synchronized ThreadPriority ask(int thread, Level level, SymbolLookup libc) {
        favour(thread, COMPUTING_NICENESS, libc);
        return hasSeveralProcessors()
                && schedule(thread, SCHED_RR | SCHED_RESET_ON_FORK, level.priority, libc)
                        ? ThreadPriority.REAL_TIME
                        : favour(thread, LOWEST_NICENESS, libc);
    }

    /**
     * Lets this one child inherit the highest priority, if that is permitted. The JDK may start a thread that
     * waits for the child. That thread loses the priority again, or it could pass it on to a service.
     */
    static synchronized Process startWithPriority(ProcessBuilder builder) throws IOException {
        if (favour(CALLING_THREAD, LOWEST_NICENESS, LIBC) == ThreadPriority.NONE) {
            return builder.start();
        }
        if (!hasSeveralProcessors() || !schedule(CALLING_THREAD, SCHED_RR, HIGHEST, LIBC)) {
            schedule(CALLING_THREAD, SCHED_OTHER, 0, LIBC);
        }
        var earlier = Set.copyOf(threads());
        try {
            return builder.start();
        } finally {
            for (int thread : threads()) {
                if (!earlier.contains(thread) && GET_PRIORITY.call(PRIO_PROCESS, thread) == LOWEST_NICENESS) {
                    favour(thread, COMPUTING_NICENESS, LIBC);
                }
            }
            favour(CALLING_THREAD, LOWEST_NICENESS, LIBC);
        }
    }

    private static boolean hasSeveralProcessors() {
        return Runtime.getRuntime().availableProcessors() > 1;
    }

    /** The system call itself where its number is known, because musl's function only fails. */
    private static boolean schedule(int thread, int policy, int priority, SymbolLookup libc) {
        var number = SCHED_SETSCHEDULER.get(System.getProperty("os.arch"));
        try (var arena = Arena.ofConfined()) {
            long parameters = arena.allocateFrom(ValueLayout.JAVA_INT, priority).address();
            return (number == null
                    ? LibcFunction.in(libc, "sched_setscheduler").call(thread, policy, parameters)
                    : LibcFunction.in(libc, "syscall").call(number, thread, policy, parameters)) == 0;
        }
    }

    private static ThreadPriority favour(int thread, int niceness, SymbolLookup libc) {
        return schedule(thread, SCHED_OTHER | SCHED_RESET_ON_FORK, 0, libc)
                && LibcFunction.in(libc, "setpriority").call(PRIO_PROCESS, thread, niceness) == 0
                        ? ThreadPriority.FAVOURED
                        : ThreadPriority.NONE;
    }
}
