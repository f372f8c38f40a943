package org.quorate.membership.heartbeat;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.quorate.membership.NodeName;

/** Notices that a node is back after an outage. Only the heartbeat thread uses this. */
final class Absences {

    /** TCP recovers from a shorter outage sooner than a new connection is made. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final long startedAt;
    private final Map<NodeName, Long> heardAt = new HashMap<>();
    private final Map<NodeName, Silence> latest = new HashMap<>();

    private record Silence(long nanos, long endedAt) {}

    Absences(long startedAt) {
        this.startedAt = startedAt;
    }

    /**
     * Records a message. Returns whether it ends a silence of more than a lease and more than a second. A
     * silence that repeats the previous one is the pace of a node with longer timings, not an outage: a new
     * connection after each would keep this node from receiving the entry that holds those timings.
     */
    boolean endedBy(NodeName node, Duration lease, long now) {
        long begun = heardAt.getOrDefault(node, startedAt);
        long silence = now - begun;
        heardAt.put(node, now);
        if (silence <= Math.max(lease.toNanos(), SHORTEST.toNanos())) {
            return false;
        }
        var previous = latest.put(node, new Silence(silence, now));
        return previous == null || begun - previous.endedAt() > SHORTEST.toNanos()
                || silence >= 2 * previous.nanos();
    }
}
