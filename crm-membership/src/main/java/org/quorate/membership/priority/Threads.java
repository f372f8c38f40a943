package org.quorate.membership.priority;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.quorate.membership.libc.LibcFunction;

/**
 * Starts threads in a daemon that must outlast a machine without room for another one. Java says that with an
 * {@link OutOfMemoryError}, which would end the daemon. The task then runs on a virtual thread.
 */
public final class Threads {

    /** The JDK ends the carriers of virtual threads when all have been idle for 30 s. */
    private static final Duration EXERCISE = Duration.ofSeconds(20);
    private static final Duration GATHERING_LIMIT = Duration.ofSeconds(1);
    private static final Duration LOOK = Duration.ofMillis(1);

    private Threads() {}

    public static void start(Thread.Builder builder, Runnable task) {
        execute(builder::start, task);
    }

    public static void execute(Executor pool, Runnable task) {
        try {
            pool.execute(task);
        } catch (OutOfMemoryError _) {
            Thread.startVirtualThread(task);
        }
    }

    /** Makes all carriers now and keeps them, because a virtual thread fails to start if one must be made. */
    public static void keepCarriers() {
        int carriers = Integer.getInteger("jdk.virtualThreadScheduler.parallelism",
                Runtime.getRuntime().availableProcessors());
        var missing = new AtomicInteger(carriers);
        for (int each = 0; each < carriers; each++) {
            Thread.startVirtualThread(() -> occupy(missing));
        }
        Thread.ofVirtual().name("keep-carriers").start(() -> {
            while (!Thread.interrupted()) {
                LockSupport.parkNanos(EXERCISE.toNanos());
            }
        });
    }

    /** Keeps this carrier until all have one. A sleep in Java would give it to the next thread. */
    private static void occupy(AtomicInteger missing) {
        missing.decrementAndGet();
        var sleep = LibcFunction.named("usleep");
        for (long left = GATHERING_LIMIT.dividedBy(LOOK); left > 0 && missing.get() > 0; left--) {
            var _ = sleep.call(TimeUnit.MICROSECONDS.convert(LOOK));
        }
    }
}
