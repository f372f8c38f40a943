package org.quorate.membership.lease;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.quorate.membership.Leadership;
import org.quorate.membership.Owner;

/**
 * The state of failure detection. A leader watches the members; a follower watches the leader.
 *
 * @param since when this leadership became known
 * @param watchedSince the members, and when this node learned of each
 * @param stalls the nodes that lag behind the log, and since when their applied index has not advanced
 * @param lastInquiry the id of the newest inquiry
 * @param gaveUpAt when this node last gave up leadership or ceased to be the sole voter, or {@link
 *     Majority#NONE}
 */
record FailureDetector(Leadership leadership, long since, SortedMap<Owner, Long> watchedSince,
        SortedMap<Owner, SilenceInquiry> inquiries, SortedMap<Owner, Stall> stalls, long lastInquiry,
        long gaveUpAt, Candidacy candidacy) {

    record Stall(long appliedIndex, long since) {}

    static FailureDetector startedAt(long now) {
        return new FailureDetector(new Leadership.NoLeader(), now, Sorted.empty(), Sorted.empty(),
                Sorted.empty(), 0, Majority.NONE, Candidacy.NONE);
    }

    FailureDetector led(Leadership next, long now) {
        return next.equals(leadership)
                ? this
                : new FailureDetector(next, now, watchedSince, Sorted.empty(), Sorted.empty(), lastInquiry,
                        Majority.NONE, candidacy.withLeaderSoughtAt(Majority.NONE));
    }

    FailureDetector watching(SortedSet<Owner> members, long now) {
        var known = new TreeMap<Owner, Long>();
        members.forEach(member -> known.put(member, watchedSince.getOrDefault(member, now)));
        return new FailureDetector(leadership, since, Collections.unmodifiableSortedMap(known), inquiries,
                stalls,
                lastInquiry, gaveUpAt, candidacy);
    }

    /** When this member became known. Silence before that does not count. */
    long knownSince(Owner about) {
        return watchedSince.getOrDefault(about, Majority.NONE);
    }

    FailureDetector with(SilenceInquiry inquiry) {
        return new FailureDetector(leadership, since, watchedSince,
                Sorted.with(inquiries, inquiry.about(), inquiry),
                stalls, Math.max(lastInquiry, inquiry.id()), gaveUpAt, candidacy);
    }

    FailureDetector withoutInquiry(Owner about) {
        return new FailureDetector(leadership, since, watchedSince, Sorted.without(inquiries, about), stalls,
                lastInquiry, gaveUpAt, candidacy);
    }

    FailureDetector with(SortedMap<Owner, Stall> next) {
        return new FailureDetector(leadership, since, watchedSince, inquiries, next, lastInquiry, gaveUpAt,
                candidacy);
    }

    FailureDetector gaveUp(long at) {
        return new FailureDetector(leadership, since, watchedSince, inquiries, stalls, lastInquiry, at,
                candidacy);
    }

    FailureDetector with(Candidacy next) {
        return new FailureDetector(leadership, since, watchedSince, inquiries, stalls, lastInquiry, gaveUpAt,
                next);
    }
}
