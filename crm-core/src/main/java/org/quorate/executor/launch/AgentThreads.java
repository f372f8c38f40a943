package org.quorate.executor.launch;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.quorate.membership.priority.Threads;

/** The platform threads that start and await agents. A virtual thread would keep its carrier in a start. */
public final class AgentThreads {

    private static final Duration IDLE_LIMIT = Duration.ofMinutes(1);
    private static final SynchronousQueue<Runnable> TO_IDLE = new SynchronousQueue<>();
    /** The callers limit how many agents run. */
    private static final Executor POOL = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_LIMIT.toSeconds(),
            TimeUnit.SECONDS, TO_IDLE, Thread.ofPlatform().name("agent").daemon().factory());

    private AgentThreads() {}

    /**
     * Runs a task soon, and takes no lock: a real-time caller must not wait for a new thread. If there can be
     * none, the task runs on a virtual thread, where it can report that no agent starts.
     */
    public static void start(Runnable task) {
        if (!TO_IDLE.offer(task)) {
            Thread.ofVirtual().start(() -> Threads.execute(POOL, task));
        }
    }
}
