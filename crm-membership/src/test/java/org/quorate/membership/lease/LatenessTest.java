package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;
import static org.quorate.membership.lease.Scene.Z;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;

class LatenessTest {

    private final Scene y = Scene.settled(Y).passesWith(500, X, Z).forget();
    private long term;

    @Test
    void aStallIsToldAndASilenceOrAnOutageIsNot() {
        y.passes(3000);
        stall(60_000);
        assertThat(y.told(MembershipEvent.StoodStill.class)).isEmpty();

        stall(800);
        assertThat(y.told(MembershipEvent.StoodStill.class))
                .containsExactly(new MembershipEvent.StoodStill(Duration.ofMillis(700), false));
    }

    @Test
    void aLeaderResignsAndRefusesLaterWithEachFallAfterTheSecondAndAsUsualOnceOneHasLasted() {
        for (long patience : new long[]{500, 500, 500, 1000, 2000, 4000, 4000}) {
            lead().passesWith(100, Z).forget();
            assertThat(y.state.contactUntil(Scene.TIMINGS) - y.nanos()).isEqualTo(patience * 600_000);
            assertThat(y.passes(patience - 1).did(HeartbeatEffect.Resign.class)).isEmpty();
            assertThat(y.passes(1).did(HeartbeatEffect.Resign.class)).hasSize(1);
            y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.NoLeader()));
        }

        lead().passesWith(Unrest.LASTING.toMillis(), Z).forget();
        assertThat(y.passes(500).did(HeartbeatEffect.Resign.class)).hasSize(1);
    }

    @Test
    void aFollowerThatStallsSuspectsItsFourthLeaderLater() {
        for (int fallen = 0; fallen < 3; fallen++) {
            follow();
            stall(800);
        }

        assertThat(follow().forget().passes(999).sent(Z, Message.SilenceAsk.class)).isEmpty();
        assertThat(y.passes(1).sent(Z, Message.SilenceAsk.class)).isNotEmpty();
        stall(800);
        assertThat(y.told(MembershipEvent.StoodStill.class))
                .allMatch(MembershipEvent.StoodStill::isWithoutLastingDc).hasSize(1);
    }

    @Test
    void aPunctualFollowerWhoseLeadersDieGainsNoPatience() {
        for (int fallen = 0; fallen < 6; fallen++) {
            assertThat(follow().forget().passes(500).sent(Z, Message.SilenceAsk.class)).isNotEmpty();
        }
    }

    private Scene lead() {
        return y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.Leads(++term)));
    }

    private Scene follow() {
        return y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.Follows(X, ++term)));
    }

    private void stall(long ms) {
        y.nowMs += ms;
        y.on(new HeartbeatEvent.Tick());
    }
}
