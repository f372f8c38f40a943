package org.quorate.daemon;

import java.time.Duration;
import java.util.function.Supplier;
import org.quorate.model.Configuration;
import org.quorate.state.Owners;

/**
 * Collects the heap's old garbage. JDK 25's serial collector would first grow the heap to its limit.
 *
 * <p>A collection pauses the heartbeats for up to 5 ms per MiB of live data. So a heap that may hold too much
 * for the failure detection is left to the JVM: growth costs memory, but a long pause costs a lease.
 */
final class HeapKeeper {

    private static final Duration INTERVAL = Duration.ofMinutes(2);
    private static final long MIB = 1024 * 1024;
    private static final long GROWTH = 8 * MIB;
    /** The live data of a new daemon. */
    private static final long AT_START = 16 * MIB;
    /** The next two limits hold for this failure detection, and in proportion for others. */
    private static final Duration DETECTION = Duration.ofMillis(500);
    private static final long MOST_LIVE = 24 * MIB;
    private static final long MOST_ELEMENTS = 200;

    private HeapKeeper() {}

    /** Runs until the JVM ends. */
    static void start(Supplier<Configuration> configuration) {
        Thread.ofVirtual().name("heap").uncaughtExceptionHandler(Crash::end).start(() -> keep(configuration));
    }

    private static void keep(Supplier<Configuration> configuration) {
        long live = AT_START;
        try {
            while (true) {
                Thread.sleep(INTERVAL);
                var now = configuration.get();
                if (isDue(used(), live, now.instances().size() + now.constraints().size(),
                        Owners.timings(now).failureDetection())) {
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
     * @param used the bytes in use, with garbage
     * @param live the fewest bytes that were in use since the last collection
     * @param elements the number of resources and constraints
     */
    static boolean isDue(long used, long live, int elements, Duration detection) {
        double room = (double) detection.toMillis() / DETECTION.toMillis();
        return used - live >= GROWTH && live <= MOST_LIVE * room && elements <= MOST_ELEMENTS * room;
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
