package org.quorate.simulation;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.membership.NodeName;

/**
 * What decides the terms in a cluster, besides its {@link FencingSetup}.
 *
 * @param watchdogs the nodes that have a watchdog
 * @param unpausing the nodes that cannot pause a resource
 */
record GraceSetup(SortedSet<NodeName> watchdogs, SortedSet<NodeName> unpausing) {

    /** A new cluster at its defaults. */
    static final GraceSetup DEFAULT = new GraceSetup(Collections.emptySortedSet(),
            Collections.emptySortedSet());

    GraceSetup {
        watchdogs = Collections.unmodifiableSortedSet(new TreeSet<>(watchdogs));
        unpausing = Collections.unmodifiableSortedSet(new TreeSet<>(unpausing));
    }

    boolean hasWatchdog(NodeName node) {
        return watchdogs.contains(node);
    }

    boolean canPause(NodeName node) {
        return !unpausing.contains(node);
    }

    /** The time that the cluster has to recover after the faults. */
    Duration rest() {
        return Duration.ofSeconds(20);
    }
}
