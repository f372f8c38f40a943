package org.quorate.executor.launch;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A handle for cancelling a queued or running agent. Thread-safe. */
public final class AgentRun {

    private @Nullable AgentProcess process;
    private boolean cancelled;

    /** Kills the process if it runs, else keeps it from starting. */
    public synchronized void cancel() {
        cancelled = true;
        notifyAll();
        if (process != null) {
            process.cancel();
        }
    }

    public synchronized boolean isCancelled() {
        return cancelled;
    }

    /** Sleeps before the process starts. Returns false if the run was cancelled. */
    public synchronized boolean pause(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        try {
            for (long left = time.toNanos(); left > 0 && !cancelled; left = end - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            cancelled = true;
            Thread.currentThread().interrupt();
        }
        return !cancelled;
    }

    synchronized void started(AgentProcess started) {
        process = started;
        if (cancelled) {
            started.cancel();
        }
    }
}
