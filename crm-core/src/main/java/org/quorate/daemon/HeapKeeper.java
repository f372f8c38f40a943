package org.quorate.daemon;

import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import org.quorate.daemon.process.Crash;
import org.quorate.executor.Throttle;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Timings;
import org.quorate.state.ownership.Owners;

/**
 * Collects the heap's old garbage. JDK 25's serial collector would first grow the heap to its limit.
 *
 * <p>A collection pauses the heartbeats for 3 to 5 ms per MiB of live data, and 0.25 ms per MiB of garbage.
 * So the JVM's own, at the limit, costs a lease by its garbage alone. Only a heap whose live data would cost
 * one too is left to the JVM, which collects least often.
 */
final class HeapKeeper {

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** A little garbage is collected only at every so many looks. */
    private static final int LOOKS = 24;
    private static final int POLLS_IN_A_LEASE = 50;
    private static final long MIB = 1024 * 1024;
    private static final long GROWTH = 8 * MIB;
    private static final long MOST_GARBAGE = 64 * MIB;
    /** The live data of a new daemon. */
    private static final long AT_START = 16 * MIB;
    /** The next three limits hold for this failure detection, and in proportion for others. */
    private static final Duration DETECTION = Duration.ofMillis(500);
    private static final long MOST_LIVE = 24 * MIB;
    private static final long MOST_ELEMENTS = 200;
    private static final long MOST_LIVE_IN_A_LEASE = 48 * MIB;

    private HeapKeeper() {}

    /** Runs until the JVM ends. */
    static void start(Daemon daemon) {
        Thread.ofVirtual().name("heap").uncaughtExceptionHandler(Crash::end).start(() -> keep(daemon));
    }

    private static void keep(Daemon daemon) {
        long live = AT_START;
        try {
            for (long look = 1;; look++) {
                Thread.sleep(INTERVAL);
                var now = daemon.control().state().configuration();
                var detection = ownShare(Owners.timings(now).failureDetection(), daemon.urgency(),
                        Throttle::loadOfThisMachine);
                if (isOverdue(used(), live, detection) || (look % LOOKS == 0 && isDue(used(), live,
                        now.instances().size() + now.constraints().size(), detection))) {
                    awaitRenewal(Owners.timings(now), daemon::leaseLasts);
                    System.gc();
                    live = used();
                }
                live = Math.min(live, used());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The processor time that a collection gets within the detection. Without priority it shares its core.
     *
     * @param load the number of runnable processes per core
     */
    static Duration ownShare(Duration detection, ThreadPriority priority, DoubleSupplier load) {
        return priority == ThreadPriority.NONE
                ? detection.dividedBy(1 + Math.round(load.getAsDouble()))
                : detection;
    }

    /**
     * A pause may be half as long again after a renewal as before one. This waits no longer than a lease
     * lasts, because a node without a lease needs its memory too.
     */
    static void awaitRenewal(Timings timings, Predicate<Duration> leaseLasts) throws InterruptedException {
        var poll = timings.lease().dividedBy(POLLS_IN_A_LEASE);
        var fresh = timings.lease().minus(poll.multipliedBy(3));
        for (int polls = 0; polls < POLLS_IN_A_LEASE && !leaseLasts.test(fresh); polls++) {
            Thread.sleep(poll);
        }
    }

    /**
     * @param used the bytes in use, with garbage
     * @param live the fewest bytes that were in use since the last collection
     * @param elements the number of resources and constraints
     */
    static boolean isDue(long used, long live, int elements, Duration detection) {
        double room = room(detection);
        return used - live >= GROWTH && live <= MOST_LIVE * room && elements <= MOST_ELEMENTS * room;
    }

    /** Whether more garbage would make the next collection a danger to the lease. */
    static boolean isOverdue(long used, long live, Duration detection) {
        return used - live >= MOST_GARBAGE && live <= MOST_LIVE_IN_A_LEASE * room(detection);
    }

    private static double room(Duration detection) {
        return (double) detection.toMillis() / DETECTION.toMillis();
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
