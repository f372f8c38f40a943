package org.quorate.membership.lease;

import java.util.ArrayList;
import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.membership.VoterList;

/**
 * The progress of a takeover question.
 *
 * @param waiting the ids of the open questions that ask the same, and so share its datagrams
 * @param readyAt for each voter that has confirmed, when its last "member" answers to all owners are old
 *     enough. Such a voter has applied the loss of every owner, so it never answers "member" to them again.
 * @param asked how often the voters were asked
 * @param nextAskAt when the voters that have not confirmed are asked again
 */
record TakeoverProgress(TakeoverQuestion question, List<Long> waiting, Readings<NodeName> readyAt, int asked,
        long nextAskAt) {

    /** The first retry comes after the period divided by this. Then the pauses double. */
    private static final int SOON = 16;
    private static final int SLOWEST = 4;

    static TakeoverProgress of(TakeoverQuestion question, long now) {
        return new TakeoverProgress(question, List.of(question.id()), Readings.empty(), 0, now);
    }

    /** A confirmation stays true, so it also counts for an equal question that was asked after it. */
    boolean answers(TakeoverQuestion other) {
        return other.requiredIndex() == question.requiredIndex() && other.owners().equals(question.owners())
                && other.leastAge().equals(question.leastAge());
    }

    TakeoverProgress with(long id) {
        var more = new ArrayList<>(waiting);
        more.add(id);
        return new TakeoverProgress(question, List.copyOf(more), readyAt, asked, nextAskAt);
    }

    TakeoverProgress without(long id) {
        var fewer = new ArrayList<>(waiting);
        fewer.remove(Long.valueOf(id));
        return new TakeoverProgress(question, List.copyOf(fewer), readyAt, asked, nextAskAt);
    }

    /**
     * Counts an answer if the voter has applied the loss of every owner. The remaining wait runs from the
     * receipt of the answer, never from the question, because the voter read its clock between the two.
     */
    TakeoverProgress told(NodeName voter, Message.TakeoverTell tell, Standings own, long now) {
        if (tell.appliedIndex() < question.requiredIndex() || !own.list().counts(voter, tell.votersVersion())
                || tell.memberAges().size() != question.owners().size()) {
            return this;
        }
        long youngest = tell.memberAges().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
        long missing = Math.max(0, question.leastAge().toNanos() - youngest);
        long ready = Math.min(now + missing, readyAt.get(voter, Long.MAX_VALUE));
        return new TakeoverProgress(question, waiting, readyAt.with(voter, ready), asked, nextAskAt);
    }

    /** Drops the answers of voters that have left the list. */
    TakeoverProgress afterVoterChange(VoterList before, VoterList now) {
        return new TakeoverProgress(question, waiting, readyAt.only(voter -> now.keeps(before, voter)), asked,
                nextAskAt);
    }

    /**
     * Schedules the next retry. The first comes soon, because a voter may be about to apply the loss. The
     * pause then doubles, up to one period.
     */
    TakeoverProgress askedAt(long now, long period) {
        long pause = Math.min(period, (period / SOON) << Math.min(asked, SLOWEST));
        return new TakeoverProgress(question, waiting, readyAt, asked + 1, now + pause);
    }

    /** When a majority clears the takeover; {@link Majority#NONE} if too few voters have confirmed. */
    long clearedAt(Standings own) {
        return Majority.completeAt(own, readyAt);
    }
}
