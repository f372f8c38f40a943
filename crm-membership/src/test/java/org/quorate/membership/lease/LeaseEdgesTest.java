package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Lease;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.Timings;

/** The first and the last moment of a lease. */
class LeaseEdgesTest {

    private final Scene x = Scene.settled(X).passes(100);

    @Test
    void itsEndIsToldAtOnceAlsoBetweenTwoRenewals() {
        x.hears(Y, x.member(x.nowMs - 7));
        long end = x.state.leaseUntil();

        x.nowMs = end / 1_000_000 - 1;
        x.on(new HeartbeatEvent.Tick());

        assertThat(x.wakeAt).isEqualTo(end);
        assertThat(x.passes(1).told(MembershipEvent.LeaseEnded.class)).singleElement().asString()
                .contains("no majority");
    }

    @Test
    void aLostNodeHasNone() {
        x.hears(Y, x.member(x.nowMs)).on(new HeartbeatEvent.StandingsApplied(Scene.lost(7, X)));

        assertThat(x.state.leaseUntil()).isEqualTo(Lease.NONE);
    }

    @Test
    void onlyAChangeOfTheTimingsMakesAMemberRenewEarly() {
        x.hears(Y, x.member(x.nowMs)).passes(1).forget()
                .on(new HeartbeatEvent.StandingsApplied(Scene.members(6)));
        assertThat(x.sent(Y, Message.Renew.class)).isEmpty();

        x.on(new HeartbeatEvent.StandingsApplied(Scene.timed(7, Timings.from(Duration.ofSeconds(1)))));

        assertThat(x.sent(Y, Message.Renew.class)).hasSize(1);
    }
}
