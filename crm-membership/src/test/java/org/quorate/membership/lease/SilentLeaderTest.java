package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.FailureDetectorTest.followingX;
import static org.quorate.membership.lease.FailureDetectorTest.lastAsked;
import static org.quorate.membership.lease.FailureDetectorTest.silent;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;
import static org.quorate.membership.lease.Scene.Z;

import org.junit.jupiter.api.Test;

/** Which follower stands for election when the leader falls silent, and when. */
class SilentLeaderTest {

    @Test
    void theBestCandidateStartsAnElectionWhenAMajorityMissesTheLeader() {
        var y = followingX(Y).passes(500);

        y.hears(Z, silent(lastAsked(y, Z), 505));

        assertThat(y.did(HeartbeatEffect.StandForElection.class))
                .containsExactly(new HeartbeatEffect.StandForElection(X, 2));
    }

    @Test
    void theElectionBeginsOnePeriodBeforeD() {
        var y = followingX(Y).passesWith(100, X, Z).passes(399);
        assertThat(y.sent(Z, Message.SilenceAsk.class)).isEmpty();

        y.passes(1).hears(Z, silent(lastAsked(y, Z), 399));
        assertThat(y.did(HeartbeatEffect.StandForElection.class)).isEmpty();
        y.passes(1).hears(Z, silent(lastAsked(y, Z), 400));

        assertThat(y.did(HeartbeatEffect.StandForElection.class)).hasSize(1);
    }

    @Test
    void aWorseCandidateWaitsForTheBetterOne() {
        var z = followingX(Z).passes(500);

        z.hears(Y, silent(lastAsked(z, Y), 505));
        assertThat(z.did(HeartbeatEffect.StandForElection.class)).isEmpty();
        z.passes(125);

        assertThat(z.did(HeartbeatEffect.StandForElection.class)).hasSize(1);
    }

    @Test
    void candidatesRankByLogEndBeforeName() {
        var z = followingX(Z).on(new HeartbeatEvent.LogGrew(new LogEnd(2, 7))).passes(500);

        z.hears(Y, silent(lastAsked(z, Y), 505));

        assertThat(z.did(HeartbeatEffect.StandForElection.class)).hasSize(1);
    }

    @Test
    void noElectionStartsWhileTheOthersHearTheLeader() {
        var y = followingX(Y).passes(500);

        y.hears(Z, silent(lastAsked(y, Z), 50)).passes(1000);

        assertThat(y.did(HeartbeatEffect.StandForElection.class)).isEmpty();
    }
}
