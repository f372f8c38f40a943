package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Timings;

class RivalElectionTest {

    private final RivalElection rival = new RivalElection();

    @Test
    void aRequestForAVoteCountsForALimitedTime() {
        assertThat(rival.mayBeUnderWay(0)).isFalse();

        rival.note(RequestVoteRequestProto.getDefaultInstance(), -5);

        assertThat(rival.mayBeUnderWay(0)).isTrue();
        assertThat(rival.mayBeUnderWay(Timings.RIVAL_ELECTION.toNanos())).isFalse();
    }

    @Test
    void aPreVoteHoldsNobodyUp() {
        rival.note(RequestVoteRequestProto.newBuilder().setPreVote(true).build(), 0);

        assertThat(rival.mayBeUnderWay(0)).isFalse();
    }
}
