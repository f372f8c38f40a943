package org.quorate.membership;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The membership part of the replicated state at one log index.
 *
 * @param appliedIndex the index of the last {@link AgreedState#apply} or {@link AgreedState#restore} that
 *     this value reflects; -1 before the first
 * @param nodes the standing of every node that ever joined
 * @param list the voters
  * @param timings the timings in force in this state
 * @param awaited the nodes that are to become voters
 */
public record Standings(long appliedIndex, SortedMap<NodeName, NodeStanding> nodes, VoterList list,
        Timings timings, SortedSet<NodeName> awaited, Lineage lineage) {

    /** A log in its first epoch that awaits no voter. */
    public Standings(long appliedIndex, SortedMap<NodeName, NodeStanding> nodes, VoterList list,
            Timings timings) {
        this(appliedIndex, nodes, list, timings, new TreeSet<>(), Lineage.NONE);
    }

    /** Uses the default timings and a settled voter list. */
    public Standings(long appliedIndex, SortedMap<NodeName, NodeStanding> nodes, long votersVersion,
            SortedSet<NodeName> voters) {
        this(appliedIndex, nodes, VoterList.settled(votersVersion, voters), Timings.DEFAULT);
    }

    public Standings {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        awaited = Collections.unmodifiableSortedSet(new TreeSet<>(awaited));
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
