package org.quorate.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The connectivity between the nodes, and the health of the log, as this node sees them.
 *
 * @param heard how long ago this node last heard each other node; omits nodes that it never heard
 * @param hears the nodes that each voter hears, in order, according to its latest answer
 * @param contactAge the time since the last contact with a majority, counted from when the request was sent
 * @param counts whether this node counts as a voter yet, that is, has applied an entry of this life
 * @param logWaited how long entries have waited on this node to be agreed or applied
 * @param logFault why this node's replica is closed until its disk works again, if it is
 */
public record MembershipView(SortedMap<NodeName, Duration> heard,
        SortedMap<NodeName, List<NodeName>> hears, Duration contactAge, boolean counts,
        Duration logWaited, Optional<String> logFault) {

    /** A view in which nothing waits for the log. */
    public MembershipView(SortedMap<NodeName, Duration> heard, SortedMap<NodeName, List<NodeName>> hears,
            Duration contactAge, boolean counts) {
        this(heard, hears, contactAge, counts, Duration.ZERO);
    }

    /** A view in which the replica is open. */
    public MembershipView(SortedMap<NodeName, Duration> heard, SortedMap<NodeName, List<NodeName>> hears,
            Duration contactAge, boolean counts, Duration logWaited) {
        this(heard, hears, contactAge, counts, logWaited, Optional.empty());
    }

    public MembershipView {
        heard = Collections.unmodifiableSortedMap(new TreeMap<>(heard));
        hears = Collections.unmodifiableSortedMap(new TreeMap<>(hears));
    }

    /** This view, with a wait for the log of at least that length. */
    public MembershipView waitedAtLeast(Duration wait) {
        return wait.compareTo(logWaited) <= 0
                ? this
                : new MembershipView(heard, hears, contactAge, counts, wait, logFault);
    }

    public MembershipView withLogFault(Optional<String> fault) {
        return new MembershipView(heard, hears, contactAge, counts, logWaited, fault);
    }
}
