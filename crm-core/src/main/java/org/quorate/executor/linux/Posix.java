package org.quorate.executor.linux;

import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.quorate.membership.libc.BoottimeClock;
import org.quorate.membership.libc.LibcFunction;

/** The libc calls that Java lacks. All are thread-safe and non-blocking. */
public final class Posix {

    private static final int O_RDONLY = 0;
    private static final int O_CLOEXEC = 0x80000;
    private static final int SIGKILL = 9;
    private static final int SIGTERM = 15;
    private static final int PART_BYTES = 512;
    private static final int F_SETLEASE = 1024;
    private static final int F_RDLCK = 0;
    private static final int F_SETSIG = 10;
    /** A process ignores it unless it asks for it. */
    private static final int SIGURG = 23;

    private static final BoottimeClock CLOCK = new BoottimeClock();
    private static final LibcFunction KILL = LibcFunction.named("kill");
    private static final LibcFunction OPEN = LibcFunction.named("open");
    private static final LibcFunction FCNTL = LibcFunction.named("fcntl");
    private static final LibcFunction CLOSE = LibcFunction.named("close");

    private Posix() {}

    /** Time since boot, suspend included. */
    public static Duration bootTime() {
        return Duration.ofNanos(CLOCK.nanos());
    }

    /** Sends SIGKILL to a process. Returns whether it existed. */
    public static boolean kill(long pid) {
        return pid > 1 && send((int) pid);
    }

    /** Asks a process to end, with SIGTERM. */
    public static void terminate(long pid) {
        var _ = pid > 1 && KILL.call(pid, SIGTERM) == 0;
    }

    /** Sends SIGKILL to a process group. Returns whether it existed. */
    public static boolean killGroup(long group) {
        return group > 1 && send((int) -group);
    }

    private static boolean send(int whom) {
        return KILL.call(whom, SIGKILL) == 0;
    }

    public static void close(int descriptor) {
        var _ = CLOSE.call(descriptor);
    }

    /**
     * Whether any process has the file open for writing: the kernel grants a read lease only on a file that
     * nobody writes (fcntl(2), F_SETLEASE). False if the file cannot be opened.
     *
     * <p>If a writer opens the file meanwhile, the kernel signals this process. By default that is SIGIO,
     * which would end it.
     */
    public static boolean hasWriter(Path file) {
        try (var memory = Arena.ofConfined()) {
            int descriptor = OPEN.call(memory.allocateFrom(file.toString()).address(), O_RDONLY | O_CLOEXEC);
            if (descriptor < 0) {
                return false;
            }
            boolean refused = FCNTL.call(descriptor, F_SETSIG, SIGURG) != 0
                    || FCNTL.call(descriptor, F_SETLEASE, F_RDLCK) != 0;
            close(descriptor);
            return refused;
        }
    }

    /** Reads a file of the kernel or of the run folder, with far less code than a channel runs. */
    public static String read(Path file) throws IOException {
        var text = new ByteArrayOutputStream();
        var part = new byte[PART_BYTES];
        try (var in = new FileInputStream(file.toFile())) {
            for (int length = in.read(part); length > 0; length = in.read(part)) {
                text.write(part, 0, length);
            }
        }
        return text.toString(StandardCharsets.ISO_8859_1);
    }
}
