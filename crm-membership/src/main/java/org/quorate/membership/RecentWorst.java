package org.quorate.membership;

import java.time.Duration;

/**
 * The maximum over a recent time, or up to a sixth longer. Timestamps must not decrease. Allows one
 * writer and many readers; a reader may miss a concurrent write.
 */
public final class RecentWorst {

    private static final int BUCKETS = 7;

    /** Published through one reference, so that a reader sees a consistent value. */
    @SuppressWarnings("ArrayRecordComponent") // written once, never compared
    private record Worst(long[] values, long newest) {}

    private final long bucketNanos;
    private volatile Worst worst;

    /** Remembers the last minute. */
    public RecentWorst(long now) {
        this(Duration.ofMinutes(1), now);
    }

    /** @param now nanoseconds of any monotonic clock */
    public RecentWorst(Duration memory, long now) {
        bucketNanos = memory.toNanos() / (BUCKETS - 1);
        worst = new Worst(new long[BUCKETS], now / bucketNanos);
    }

    public void add(long value, long now) {
        long bucket = now / bucketNanos;
        var before = worst;
        if (bucket == before.newest() && value <= before.values()[at(bucket)]) {
            return;
        }
        var values = before.values().clone();
        for (long passed = Math.max(before.newest() + 1, bucket - BUCKETS + 1); passed <= bucket; passed++) {
            values[at(passed)] = 0;
        }
        values[at(bucket)] = Math.max(values[at(bucket)], value);
        worst = new Worst(values, bucket);
    }

    /** Returns the maximum, or zero if no value was added. */
    public long of(long now) {
        long bucket = now / bucketNanos;
        var known = worst;
        long highest = 0;
        for (long back = 0; back < BUCKETS; back++) {
            long looked = bucket - back;
            if (looked <= known.newest() && looked > known.newest() - BUCKETS) {
                highest = Math.max(highest, known.values()[at(looked)]);
            }
        }
        return highest;
    }

    private static int at(long bucket) {
        return (int) Math.floorMod(bucket, (long) BUCKETS);
    }
}
