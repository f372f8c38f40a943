package org.quorate.daemon.process;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A virtual thread that takes a step when one is due, or when it is woken. Thread-safe. */
public final class StepThread implements AutoCloseable {

    /** The least time between two steps, so that a busy log costs little. */
    private static final Duration REST = Duration.ofMillis(20);
    private static final Duration LONGEST_SLEEP = Duration.ofHours(1);

    private final Semaphore news = new Semaphore(0);
    private volatile boolean isClosed;

    /** Starts the thread. Each step returns the nanoseconds until the next one is due. */
    public void start(String name, LongSupplier step) {
        Thread.ofVirtual().name(name).uncaughtExceptionHandler(Crash::end).start(() -> {
            try {
                while (!isClosed) {
                    long sleep = Math.min(LONGEST_SLEEP.toNanos(), step.getAsLong());
                    Thread.sleep(REST);
                    var _ = news.tryAcquire(sleep, TimeUnit.NANOSECONDS);
                    news.drainPermits();
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    public void wake() {
        news.release();
    }

    @Override
    public void close() {
        isClosed = true;
        wake();
    }
}
