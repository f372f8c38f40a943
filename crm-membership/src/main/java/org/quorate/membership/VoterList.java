package org.quorate.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One version of the list of voters. Consecutive versions differ by exactly one voter, so their majorities
 * always overlap.
 *
 * @param version grows with every change; 0 until the log provides a list
 * @param since the version that added each voter. A wiped node returns as a different voter with the same
 *     name; its predecessor's answers do not count for it
 * @param former the voters before the last change; empty once that change has settled
 * @param settleWait the wait after majorities of both lists have applied the last change; after it no node
 *     can hold anything under an older list
 */
public record VoterList(long version, NavigableMap<NodeName, Long> since, SortedSet<NodeName> former,
        Duration settleWait) {

    public VoterList {
        since = Collections.unmodifiableNavigableMap(new TreeMap<>(since));
        former = Collections.unmodifiableSortedSet(new TreeSet<>(former));
        if (since.isEmpty()) {
            throw new IllegalArgumentException("a cluster needs at least one voter");
        }
    }

    /** A settled list whose voters were all there from the start. */
    public static VoterList settled(long version, SortedSet<NodeName> voters) {
        var since = new TreeMap<NodeName, Long>();
        voters.forEach(voter -> since.put(voter, 0L));
        return new VoterList(version, since, Collections.emptySortedSet(), Duration.ZERO);
    }

    public SortedSet<NodeName> names() {
        return since.navigableKeySet();
    }

    /** The number of voters that form a majority. */
    public int majority() {
        return since.size() / 2 + 1;
    }

    /**
     * Whether a voter's answer, given under list version {@code itsVersion}, counts. It does not count if
     * that version is newer than this list, or older than the version that added the voter.
     */
    public boolean counts(NodeName voter, long itsVersion) {
        var came = since.get(voter);
        return came != null && came <= itsVersion && itsVersion <= version;
    }

    /**
     * Whether this list has all voters of {@code before}. A replacement with the same name does not count.
     */
    public boolean hasAllOf(VoterList before) {
        return since.entrySet().containsAll(before.since.entrySet());
    }

    /** Whether a voter is in both lists, and was not replaced under the same name. */
    public boolean keeps(VoterList before, NodeName voter) {
        var came = since.get(voter);
        return came != null && came.equals(before.since.get(voter));
    }
}
