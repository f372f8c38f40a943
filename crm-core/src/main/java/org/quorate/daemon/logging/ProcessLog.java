package org.quorate.daemon.logging;

import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Where this process logs: to standard output until its settings are read, and then to its file. */
public final class ProcessLog {

    /** How long an exiting daemon waits for its last log lines to reach a slow disk. */
    private static final Duration FLUSH_LIMIT = Duration.ofSeconds(2);
    private static final AtomicReference<@Nullable LogFile> FILE = new AtomicReference<>();

    private ProcessLog() {}

    public static void use(LogFile file) {
        FILE.set(file);
    }

    public static void write(byte[] lines, PrintStream console) {
        var log = FILE.get();
        if (log == null) {
            console.writeBytes(lines);
        } else {
            log.write(lines, 0, lines.length);
        }
    }

    public static void flush() {
        var log = FILE.get();
        if (log != null) {
            log.await(FLUSH_LIMIT);
        }
    }
}
