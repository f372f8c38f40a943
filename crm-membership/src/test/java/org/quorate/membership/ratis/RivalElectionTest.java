package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Timings;
import org.quorate.membership.lease.LogEnd;

class RivalElectionTest {

    private static final LogEnd OWN = new LogEnd(2, 60);

    private final RivalElection rival = new RivalElection();

    private static RequestVoteRequestProto.Builder requestEndingAt(long index) {
        return RequestVoteRequestProto.newBuilder()
                .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(2).setIndex(index));
    }

    @Test
    void aRequestForAVoteCountsForALimitedTime() {
        assertThat(rival.mayBeUnderWay(OWN, 0)).isFalse();

        rival.note(requestEndingAt(60).build(), -5);

        assertThat(rival.mayBeUnderWay(OWN, 0)).isTrue();
        assertThat(rival.mayBeUnderWay(OWN, Timings.RIVAL_ELECTION.toNanos())).isFalse();
    }

    @Test
    void aPreVoteHoldsNobodyUp() {
        rival.note(requestEndingAt(60).setPreVote(true).build(), 0);

        assertThat(rival.mayBeUnderWay(OWN, 0)).isFalse();
    }

    @Test
    void aRivalWithAShorterLogHoldsNobodyUp() {
        rival.note(requestEndingAt(59).build(), 0);

        assertThat(rival.mayBeUnderWay(OWN, 0)).isFalse();
    }
}
