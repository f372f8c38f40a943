package org.quorate.membership.lease;

import java.util.Arrays;
import java.util.SortedSet;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;

/** Computes from each voter's timestamp the time that holds for a majority. */
final class Majority {

    /** The result if fewer than a majority of voters have a timestamp. */
    static final long NONE = Long.MIN_VALUE;

    private Majority() {}

    /** The latest time t such that a majority of voters has a time of t or later, or {@link #NONE}. */
    static long reachedBy(Standings own, Readings<NodeName> times) {
        long[] sorted = of(own.voters(), times);
        return sorted.length < own.majority() ? NONE : sorted[sorted.length - own.majority()];
    }

    /** The earliest time t such that a majority of voters has a time of t or earlier, or {@link #NONE}. */
    static long completeAt(Standings own, Readings<NodeName> times) {
        return completeAt(own.voters(), times);
    }

    /** Like {@link #completeAt(Standings, Readings)}, for any set of voters. */
    static long completeAt(SortedSet<NodeName> voters, Readings<NodeName> times) {
        long[] sorted = of(voters, times);
        int majority = voters.size() / 2 + 1;
        return sorted.length < majority ? NONE : sorted[majority - 1];
    }

    private static long[] of(SortedSet<NodeName> voters, Readings<NodeName> times) {
        var found = new long[times.size()];
        int count = 0;
        for (int place = 0; place < times.size(); place++) {
            if (voters.contains(times.keyAt(place))) {
                found[count++] = times.valueAt(place);
            }
        }
        Arrays.sort(found, 0, count);
        return count == found.length ? found : Arrays.copyOf(found, count);
    }
}
