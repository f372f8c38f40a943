package org.quorate.membership.priority;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Starts a process that a deadline waits for. It has the heartbeats' priority from its birth, because a busy
 * machine can put an ordinary process off for seconds before that has asked for anything itself.
 */
public final class UrgentProcess {

    /** A virtual thread has no priority to pass on, and a new thread would begin as an ordinary one. */
    private static final ExecutorService PARENT = Executors
            .newSingleThreadExecutor(Thread.ofPlatform().name("quorate-urgent").daemon().factory());

    private UrgentProcess() {}

    public static Process start(ProcessBuilder builder) throws IOException {
        try {
            return PARENT.submit(() -> RealTime.startWithPriority(builder)).get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException refused ? refused : new IOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + builder.command() + " was started");
        }
    }
}
