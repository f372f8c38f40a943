package org.quorate.executor;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import org.quorate.membership.libc.BoottimeClock;
import org.quorate.membership.libc.LibcFunction;

/** The libc calls that Java lacks. All are thread-safe and non-blocking. */
final class Posix {

    private static final int SIGKILL = 9;
    private static final int O_RDONLY = 0;
    private static final int F_SETLEASE = 1024;
    private static final int F_WRLCK = 1;

    private static final BoottimeClock CLOCK = new BoottimeClock();
    private static final LibcFunction KILL = LibcFunction.named("kill");
    private static final LibcFunction OPEN = LibcFunction.named("open");
    private static final LibcFunction FCNTL = LibcFunction.named("fcntl");
    private static final LibcFunction CLOSE = LibcFunction.named("close");

    private Posix() {}

    /** Time since boot, suspend included. */
    static Duration bootTime() {
        return Duration.ofNanos(CLOCK.nanos());
    }

    /** Sends SIGKILL to a process. Returns whether it existed. */
    static boolean kill(long pid) {
        return pid > 1 && send((int) pid);
    }

    /** Sends SIGKILL to a process group. Returns whether it existed. */
    static boolean killGroup(long group) {
        return group > 1 && send((int) -group);
    }

    private static boolean send(int whom) {
        return KILL.call(whom, SIGKILL) == 0;
    }

    static void close(int descriptor) {
        var _ = CLOSE.call(descriptor);
    }

    /**
     * Whether any process has the file open for writing: the kernel grants a write lease only on a file that
     * nobody else has open (fcntl(2), F_SETLEASE). False if that cannot be determined.
     */
    static boolean hasWriter(Path file) {
        try (var arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocateFrom(file.toString());
            int descriptor = OPEN.call(name.address(), O_RDONLY);
            if (descriptor < 0) {
                return false;
            }
            boolean refused = FCNTL.call(descriptor, F_SETLEASE, F_WRLCK) != 0;
            close(descriptor);
            return refused;
        }
    }
}
