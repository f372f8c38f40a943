package org.quorate.membership.priority;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.libc.LibcFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the daemon's threads without real-time priority ahead of other programs. At each safepoint the
 * heartbeats wait for every thread that was preempted in Java code, so the slowest of them decides on the
 * lease.
 */
public final class OrdinaryThreads {

    private static final Logger LOG = LoggerFactory.getLogger(OrdinaryThreads.class);
    /** Agents must not inherit the niceness, so new threads do not either. They get it within this time. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private OrdinaryThreads() {}

    /** Favours them until the JVM ends, if that is permitted. */
    public static void favour() {
        Thread.ofPlatform().daemon().name("quorate-favour").start(() -> {
            if (RealTime.favourThisThread() == ThreadPriority.NONE) {
                return;
            }
            favourSession();
            while (!Thread.currentThread().isInterrupted()) {
                RealTime.favourOtherThreads();
                LockSupport.parkNanos(INTERVAL.toNanos());
            }
        });
    }

    /**
     * Linux may share the processors among sessions before it looks at a thread's niceness, and each agent
     * has a session. The session of a shell that has started the daemon is not ours to change.
     */
    private static void favourSession() {
        if (LibcFunction.named("getsid").call(0) != ProcessHandle.current().pid()) {
            return;
        }
        try {
            Files.writeString(Path.of("/proc/self/autogroup"), Integer.toString(RealTime.COMPUTING_NICENESS));
        } catch (IOException e) {
            LOG.debug("the session keeps its niceness: {}", e.getMessage());
        }
    }
}
