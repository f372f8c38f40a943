package org.quorate.membership.ratis;

import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.Timings;
import org.quorate.membership.lease.LogEnd;

/**
 * Another voter's election, from its request for this one's vote. On a busy machine the winner takes longer
 * to show itself than its turn lasts. Standing meanwhile would depose it. Thread-safe.
 */
final class RivalElection {

    private record Request(long at, LogEnd end) {}

    private volatile @Nullable Request last;

    /** A pre-vote elects nobody. */
    void note(RequestVoteRequestProto request, long now) {
        if (!request.getPreVote()) {
            var entry = request.getCandidateLastEntry();
            last = new Request(now, new LogEnd(entry.getTerm(), entry.getIndex()));
        }
    }

    /** A rival with a shorter log than {@code own} did not get this voter's vote, and is not waited for. */
    boolean mayBeUnderWay(LogEnd own, long now) {
        var request = last;
        return request != null && request.end().compareTo(own) >= 0
                && now - request.at() < Timings.RIVAL_ELECTION.toNanos();
    }
}
