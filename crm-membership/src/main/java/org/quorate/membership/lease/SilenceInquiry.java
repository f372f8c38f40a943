package org.quorate.membership.lease;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standings;

/**
 * Asks all voters how long they have not heard a node. Only answers to this inquiry count, not earlier ones.
 *
 * @param tells each voter's latest answer
 * @param nextAskAt when all are asked again
 * @param establishedAt since when a majority reports silence; {@link Majority#NONE} while it does not
 */
record SilenceInquiry(long id, Owner about, SortedMap<NodeName, Told> tells, long nextAskAt,
        long establishedAt) {

    record Told(long receivedAt, long silentNanos, LogEnd logEnd) {}

    static SilenceInquiry open(long id, Owner about, long now) {
        return new SilenceInquiry(id, about, Sorted.empty(), now, Majority.NONE);
    }

    /** Records an answer. If the silence is too short, asks again when it could be long enough. */
    SilenceInquiry told(NodeName voter, Message.SilenceTell tell, Duration enough, long now) {
        long lacking = enough.toNanos() - tell.silentNanos();
        long again = lacking > 0 ? Math.min(nextAskAt, now + lacking) : nextAskAt;
        return new SilenceInquiry(id, about,
                Sorted.with(tells, voter, new Told(now, tell.silentNanos(), tell.logEnd())), again,
                establishedAt);
    }

    SilenceInquiry askedAgainAt(long next) {
        return new SilenceInquiry(id, about, tells, next, establishedAt);
    }

    SilenceInquiry established(long since) {
        return new SilenceInquiry(id, about, tells, nextAskAt, since);
    }

    /** Whether this voter has reported a silence of at least that time, and no longer ago than that. */
    private boolean saidSilent(NodeName voter, Duration enough, long now) {
        var told = tells.get(voter);
        return told != null && told.silentNanos() >= enough.toNanos()
                && now - told.receivedAt() <= enough.toNanos();
    }

    /** Whether a majority has heard nothing for that time. */
    boolean isSilent(Standings own, Duration enough, long now) {
        return own.voters().stream().filter(voter -> saidSilent(voter, enough, now)).count() >= own
                .majority();
    }

    SortedMap<NodeName, Duration> silentForByVoter() {
        var ages = new TreeMap<NodeName, Duration>();
        tells.forEach((voter, told) -> ages.put(voter, Duration.ofNanos(told.silentNanos())));
        return ages;
    }

    /**
     * How many voters that report silence are better candidates than this one. A later log end is better;
     * ties go to the first name.
     */
    int rankOf(NodeName self, LogEnd ownEnd, Duration enough, long now) {
        return rank(self, ownEnd, voter -> saidSilent(voter, enough, now));
    }

    /** Like {@link #rankOf}, but among the voters that answered that they have no leader. */
    int rankAmongLeaderless(NodeName self, LogEnd ownEnd, Duration failureDetection, long now) {
        return rank(self, ownEnd, voter -> saidLeaderless(voter, failureDetection, now));
    }

    private int rank(NodeName self, LogEnd ownEnd, Predicate<NodeName> counts) {
        int better = 0;
        for (var tell : tells.entrySet()) {
            int order = tell.getValue().logEnd().compareTo(ownEnd);
            boolean before = order > 0 || (order == 0 && tell.getKey().compareTo(self) < 0);
            if (before && !tell.getKey().equals(self) && counts.test(tell.getKey())) {
                better++;
            }
        }
        return better;
    }

    /**
     * Whether a majority has answered that it knows no leader, and would vote for a log with that end. A
     * candidate that cannot win would only use up a turn.
     */
    boolean wouldElect(LogEnd ownEnd, Standings own, Duration failureDetection, long now) {
        return tells.entrySet().stream().filter(tell -> own.voters().contains(tell.getKey())
                && saidLeaderless(tell.getKey(), failureDetection, now)
                && tell.getValue().logEnd().compareTo(ownEnd) <= 0).count() >= own.majority();
    }

    /** Whether a voter has said within that time that its own election is under way. */
    boolean awaitsCandidate(Duration within, long now) {
        return tells.values().stream().anyMatch(told -> told.silentNanos() == Message.SilenceTell.STANDING
                && now - told.receivedAt() <= within.toNanos());
    }

    private boolean saidLeaderless(NodeName voter, Duration failureDetection, long now) {
        var told = tells.get(voter);
        return told != null && !told.logEnd().equals(LogEnd.EMPTY)
                && now - told.receivedAt() <= failureDetection.toNanos();
    }
}
