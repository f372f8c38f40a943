package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;

import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standing;
import org.quorate.membership.Standings;
import org.quorate.membership.VoterList;

/** The voter Y applies a new list at index 7, while the log of the member X stands at 6. */
class FormerListTest {

    private static final long BEHIND = 6;
    private static final long CHANGE = 7;

    private static HeartbeatEvent change(Standings of, long version) {
        var since = new TreeMap<>(of.list().since());
        since.put(new NodeName("v4"), version);
        return new HeartbeatEvent.StandingsApplied(new Standings(of.appliedIndex(), of.nodes(),
                new VoterList(version, since, of.voters(), Scene.TIMINGS.takeoverWait()), Scene.TIMINGS));
    }

    private static Scene changed(Scene y) {
        return y.hears(X, y.twoWay(BEHIND)).on(change(Scene.members(CHANGE), 1));
    }

    private static Message.Answer answer(Scene y, NodeName to, long itsIndex) {
        return y.forget().hears(to, y.twoWay(itsIndex)).sent(to, Message.Answer.class).getLast();
    }

    @Test
    void aMemberWhoseLogLagsKeepsItsLease() {
        var y = changed(Scene.settled(Y));
        var x = Scene.settled(X);

        for (int period = 0; period < 100; period++) {
            x.passes(100).hears(Y, answer(y.passes(100), X, BEHIND));
        }

        assertThat(x.holdsLease()).isTrue();
        assertThat(x.told(MembershipEvent.LeaseEnded.class)).isEmpty();
    }

    /** Otherwise the DC would let the change settle while leases of the former list are renewed. */
    @Test
    void everybodyHearsOfTheFormerListMeanwhile() {
        assertThat(answer(changed(Scene.settled(Y)).passes(100), Scene.Z, CHANGE).votersVersion()).isZero();
    }

    @Test
    void theWaitEndsWhenTheMemberHasCaughtUp() {
        assertThat(answer(changed(Scene.settled(Y)).passes(100), X, CHANGE).votersVersion()).isOne();
    }

    @Test
    void theWaitEndsForGoodWhenTheMemberFallsSilent() {
        assertThat(answer(changed(Scene.settled(Y)).passes(700), X, BEHIND).votersVersion()).isOne();
    }

    @Test
    void nobodyWaitsForALostNode() {
        var y = changed(Scene.settled(Y)).on(change(Scene.lost(CHANGE + 1, X), 1)).passes(100);

        assertThat(answer(y, X, BEHIND).votersVersion()).isOne();
    }

    @Test
    void theWaitEndsWhenAStalledMemberWouldStopByItself() {
        var y = changed(Scene.settled(Y));
        for (long ms = 100; ms < StallPhase.OWN_LIMIT.toMillis(); ms += 100) {
            assertThat(answer(y.passes(100), X, BEHIND).votersVersion()).isZero();
        }

        assertThat(answer(y.passes(100), X, BEHIND).votersVersion()).isOne();
    }

    /** Its earlier life may have named the new list. */
    @Test
    void aVoterThatReplaysTheChangeDoesNotWait() {
        var y = changed(new Scene(Y)).on(new HeartbeatEvent.LogApplied(CHANGE, CHANGE + 1))
                .on(new HeartbeatEvent.TokenAgreed(CHANGE + 1));

        assertThat(answer(y, X, BEHIND)).extracting(Message.Answer::standing, Message.Answer::votersVersion)
                .containsExactly(Standing.MEMBER, 1L);
    }
}
