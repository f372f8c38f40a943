package org.quorate.executor;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets similar monitors begin together, which takes less processor time (docs/design/executor.md). A run is
 * only ever brought forward. Thread-safe.
 */
final class MonitorRounds {

    /** Rarer monitors cost little, and there can be thousands. */
    private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(2);
    /** The part of its interval by which a run may come early on its way to a round. */
    private static final int EARLY = 10;
    /** The part of the interval by which two runs may differ. The slower one runs that much more often. */
    private static final int ALIKE = 25;

    private record Round(long dueAt, Duration took) {}

    /** The newest round of each interval. */
    private final Map<Duration, Round> rounds = new HashMap<>();

    /** The wait until a monitor's next run, after one that took so long and has just ended. */
    synchronized Duration rest(Duration interval, Duration took, long now) {
        if (interval.compareTo(LONGEST_INTERVAL) > 0) {
            return interval;
        }
        long nanos = interval.toNanos();
        var round = rounds.get(interval);
        // A round that is due soon catches up with this monitor in fewer steps.
        if (round != null && round.dueAt() - now >= nanos / 3
                && Math.abs(took.toNanos() - round.took().toNanos()) <= nanos / ALIKE) {
            return Duration.ofNanos(Math.clamp(round.dueAt() - now, nanos - nanos / EARLY, nanos));
        }
        rounds.put(interval, new Round(now + nanos, took));
        return interval;
    }
}
