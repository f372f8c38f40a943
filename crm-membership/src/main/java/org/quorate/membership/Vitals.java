package org.quorate.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Heartbeat timing statistics, for display and measurement only. Durations are the worst of the last minute.
 *
 * @param urgency the priority of the heartbeat thread
 * @param lateness how late the heartbeat thread woke up
 * @param leaseLeft the least time left on the lease when it was extended; L if it was not held
 * @param gaps the longest gap between two messages, for each other node
 * @param leasesEnded how often this node's lease has ended since the daemon started
 * @param leaderChanges how often the term or the leader has changed since the daemon started
 * @param hiccups the worst of a much longer time
 */
public record Vitals(ThreadPriority urgency, Duration lateness, Duration leaseLeft,
        SortedMap<NodeName, Duration> gaps, long leasesEnded, long leaderChanges, Hiccups hiccups) {

    /** Of a node that has seen no hiccup. */
    public Vitals(ThreadPriority urgency, Duration lateness, Duration leaseLeft,
            SortedMap<NodeName, Duration> gaps, long leasesEnded, long leaderChanges) {
        this(urgency, lateness, leaseLeft, gaps, leasesEnded, leaderChanges, Hiccups.NONE);
    }

    public Vitals {
        gaps = Collections.unmodifiableSortedMap(new TreeMap<>(gaps));
    }
}
