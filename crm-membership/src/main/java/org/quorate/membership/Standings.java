package org.quorate.membership;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The membership part of the replicated state at one log index.
 *
 * @param appliedIndex the index of the last {@link AgreedState#apply} or {@link AgreedState#restore} that
 *     this value reflects; -1 before the first
 * @param nodes the standing of every node that ever joined
 * @param list the voters
 * @param timings the timings in force in this state
 */
public record Standings(long appliedIndex, SortedMap<NodeName, NodeStanding> nodes, VoterList list,
        Timings timings) {

    /** Uses the default timings and a settled voter list. */
    public Standings(long appliedIndex, SortedMap<NodeName, NodeStanding> nodes, long votersVersion,
            SortedSet<NodeName> voters) {
        this(appliedIndex, nodes, VoterList.settled(votersVersion, voters), Timings.DEFAULT);
    }

    public Standings {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    }

    public long votersVersion() {
        return list.version();
    }

    public SortedSet<NodeName> voters() {
        return list.names();
    }

    /** The standing of one incarnation of a node. */
    public Standing of(Owner owner) {
        var known = nodes.get(owner.node());
        if (known == null || owner.incarnation().compareTo(known.incarnation()) > 0) {
            return Standing.UNKNOWN;
        }
        return owner.incarnation().equals(known.incarnation()) ? known.standing() : Standing.LOST;
    }

    /** The number of voters that form a majority. */
    public int majority() {
        return list.majority();
    }
}
