package org.quorate.daemon.logging;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Writes lines on a thread of its own, so that a slow disk or reader holds nobody else up. Thread-safe. */
final class LineQueue {

    /** How many lines may wait. Further lines are counted and dropped. */
    private static final int MOST_WAITING = 10_000;

    private final Consumer<byte[]> writer;
    /** Neither takes a lock, because real-time threads log too. */
    private final BlockingQueue<Runnable> queue = new LinkedTransferQueue<>();
    private final Semaphore room = new Semaphore(MOST_WAITING);
    private final AtomicLong lost = new AtomicLong();

    LineQueue(Consumer<byte[]> writer) {
        this.writer = writer;
    }

    void start(String name) {
        Thread.ofPlatform().daemon().name(name).start(this::run);
    }

    void add(byte[] lines) {
        if (!offer(() -> write(lines))) {
            lost.incrementAndGet();
        }
    }

    /** Has the writing thread do this in its turn; false if there is no room. */
    boolean offer(Runnable work) {
        return room.tryAcquire() && queue.add(work);
    }

    private void write(byte[] lines) {
        long missing = lost.getAndSet(0);
        if (missing > 0) {
            writer.accept(("(" + missing + " lines are missing here: the log took too long)\n")
                    .getBytes(StandardCharsets.UTF_8));
        }
        writer.accept(lines);
    }

    /** Waits until all queued lines are written; false if the limit expires first. */
    boolean await(Duration limit) {
        var reached = new CountDownLatch(1);
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            return room.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS) && queue.add(reached::countDown)
                    && reached.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void run() {
        try {
            while (true) {
                var work = queue.take();
                room.release();
                work.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
