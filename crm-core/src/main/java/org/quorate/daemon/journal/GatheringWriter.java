package org.quorate.daemon.journal;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Runs tasks in order on one thread, a while after the first of them has come. A failover or a start is over
 * by then, and need not share the processors with its own history. Thread-safe.
 */
final class GatheringWriter implements HistoryStore.Writer {

    /** The store limits it. */
    private final BlockingQueue<Runnable> tasks = new LinkedTransferQueue<>();
    private final Semaphore hurried = new Semaphore(0);
    private final Duration delay;
    private volatile boolean isAtWork;

    private GatheringWriter(Duration delay) {
        this.delay = delay;
    }

    static GatheringWriter start(Duration delay) {
        var writer = new GatheringWriter(delay);
        Thread.ofPlatform().name("quorate-history").daemon().start(writer::run);
        return writer;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void hurry() {
        if (hurried.availablePermits() == 0) {
            hurried.release();
        }
    }

    @Override
    public boolean isAtWork() {
        return isAtWork;
    }

    private void run() {
        try {
            while (true) {
                var first = tasks.take();
                var _ = hurried.tryAcquire(delay.toNanos(), TimeUnit.NANOSECONDS);
                isAtWork = true;
                for (var task = first; task != null; task = tasks.poll()) {
                    task.run();
                    // Whoever has asked for haste so far has queued a task that this round still runs.
                    hurried.drainPermits();
                }
                isAtWork = false;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
