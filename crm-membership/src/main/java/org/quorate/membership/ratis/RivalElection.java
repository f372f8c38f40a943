package org.quorate.membership.ratis;

import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.quorate.membership.Timings;

/**
 * Another voter's election, from its request for this one's vote. On a busy machine the winner takes longer
 * to show itself than its turn lasts. Standing meanwhile would depose it. Thread-safe.
 */
final class RivalElection {

    private volatile OptionalLong askedAt = OptionalLong.empty();

    /** A pre-vote elects nobody. */
    void note(RequestVoteRequestProto request, long now) {
        if (!request.getPreVote()) {
            askedAt = OptionalLong.of(now);
        }
    }

    boolean mayBeUnderWay(long now) {
        return askedAt.stream().anyMatch(at -> now - at < Timings.RIVAL_ELECTION.toNanos());
    }
}
