package org.quorate.membership.priority;

import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import org.quorate.membership.libc.LibcFunction;

/**
 * Keeps each page of this process in memory from its first use on. A kernel that is short of memory would
 * otherwise drop the JVM's code or swap its heap, and a heartbeat would wait for the disk.
 */
public final class LockedMemory {

    private static final int RLIMIT_MEMLOCK = 8;
    private static final long UNLIMITED = -1;
    /** MCL_CURRENT, MCL_FUTURE and MCL_ONFAULT. Without the last, all that is mapped would be read in. */
    private static final int ALL_ONCE_USED = System.getProperty("os.arch").startsWith("ppc") ? 0xe000 : 7;

    private LockedMemory() {}

    /**
     * Returns whether the memory is locked now. Call it before any child process is started.
     *
     * <p>A locked heap could not grow past a limit of locked memory, and that ends the JVM. So a limit is
     * lowered to nothing for the request, which then succeeds only in a process that no limit binds.
     */
    public static boolean ask() {
        try (var arena = Arena.ofConfined()) {
            var limits = arena.allocate(ValueLayout.JAVA_LONG, 2);
            if (LibcFunction.named("getrlimit").call(RLIMIT_MEMLOCK, limits.address()) != 0) {
                return false;
            }
            long soft = limits.getAtIndex(ValueLayout.JAVA_LONG, 0);
            var lowered = arena.allocateFrom(ValueLayout.JAVA_LONG, soft == UNLIMITED ? UNLIMITED : 0,
                    limits.getAtIndex(ValueLayout.JAVA_LONG, 1));
            var setLimits = LibcFunction.named("setrlimit");
            boolean isLocked = setLimits.call(RLIMIT_MEMLOCK, lowered.address()) == 0
                    && LibcFunction.named("mlockall").call(ALL_ONCE_USED) == 0;
            setLimits.call(RLIMIT_MEMLOCK, limits.address());
            return isLocked;
        }
    }
}
