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

    Absences(long startedAt) {
        this.startedAt = startedAt;
    }

    /** Records a message. Returns whether it ends a silence of more than a lease and more than a second. */
    boolean endedBy(NodeName node, Duration lease, long now) {
        long silence = now - heardAt.getOrDefault(node, startedAt);
        heardAt.put(node, now);
        return silence > Math.max(lease.toNanos(), SHORTEST.toNanos());
    }
}
