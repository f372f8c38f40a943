package org.quorate.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The connectivity between the nodes, for display only.
 *
 * @param heard how long ago this node last heard each other node; omits nodes that it never heard
 * @param hears the nodes that each voter hears, according to its latest answer
 * @param contactAge the time since the last contact with a majority, counted from when the request was sent
 * @param counts whether this node counts as a voter yet, that is, has applied an entry of this life
 */
public record MembershipView(SortedMap<NodeName, Duration> heard,
        SortedMap<NodeName, SortedSet<NodeName>> hears, Duration contactAge, boolean counts) {

    public MembershipView {
        heard = Collections.unmodifiableSortedMap(new TreeMap<>(heard));
        hears = Collections.unmodifiableSortedMap(new TreeMap<>(hears));
    }
}
