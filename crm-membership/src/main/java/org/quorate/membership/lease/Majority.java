package org.quorate.membership.lease;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.SortedSet;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;

/** Computes from each voter's timestamp the time that holds for a majority. */
final class Majority {

    /** The result if fewer than a majority of voters have a timestamp. */
    static final long NONE = Long.MIN_VALUE;

    private Majority() {}

    /** The latest time t such that a majority of voters has a time of t or later, or {@link #NONE}. */
    static long reachedBy(Standings own, SortedMap<NodeName, Long> times) {
        long[] sorted = of(own.voters(), times);
        return sorted.length < own.majority() ? NONE : sorted[sorted.length - own.majority()];
    }

    /** The earliest time t such that a majority of voters has a time of t or earlier, or {@link #NONE}. */
    static long completeAt(Standings own, SortedMap<NodeName, Long> times) {
        return completeAt(own.voters(), times);
    }

    /** Like {@link #completeAt(Standings, SortedMap)}, for any set of voters. */
    static long completeAt(SortedSet<NodeName> voters, SortedMap<NodeName, Long> times) {
        long[] sorted = of(voters, times);
        int majority = voters.size() / 2 + 1;
        return sorted.length < majority ? NONE : sorted[majority - 1];
    }

    private static long[] of(SortedSet<NodeName> voters, SortedMap<NodeName, Long> times) {
        var found = new long[times.size()];
        int count = 0;
        for (var time : times.entrySet()) {
            if (voters.contains(time.getKey())) {
                found[count++] = time.getValue();
            }
        }
        Arrays.sort(found, 0, count);
        return Arrays.copyOf(found, count);
    }
}
