package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;
import static org.quorate.membership.lease.Scene.Z;
import static org.quorate.membership.lease.Scene.owner;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standing;

class FailureDetectorTest {

    private static Scene leadingY() {
        var y = Scene.settled(Y).passesWith(1000, X, Z);
        return y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.Leads(2)))
                .on(new HeartbeatEvent.Watch(new TreeSet<>(Set.of(owner(X), owner(Y), owner(Z))))).forget();
    }

    static Scene followingX(NodeName self) {
        var node = Scene.settled(self);
        node.hears(X, node.twoWay(6));
        return node.on(new HeartbeatEvent.LeadershipKnown(new Leadership.Follows(X, 2)))
                .on(new HeartbeatEvent.LogGrew(new LogEnd(2, 6))).forget();
    }

    static Message.SilenceTell silent(long inquiry, long ms) {
        return new Message.SilenceTell(inquiry, ms * 1_000_000, new LogEnd(2, 6));
    }

    static long lastAsked(Scene scene, NodeName to) {
        return scene.sent(to, Message.SilenceAsk.class).getLast().inquiry();
    }

    @Test
    void asksNobodyBeforeD() {
        assertThat(leadingY().passes(499).sent(Z, Message.SilenceAsk.class)).isEmpty();
    }

    @Test
    void reportsSilenceOnlyWhenAMajorityFreshlyConfirmsIt() {
        var y = leadingY().passesWith(500, Z);
        assertThat(y.told(MembershipEvent.NodeSilent.class)).isEmpty();

        y.hears(Z, silent(lastAsked(y, Z), 510));

        assertThat(y.told(MembershipEvent.NodeSilent.class)).hasSize(1).first()
                .satisfies(silent -> assertThat(silent.node()).isEqualTo(X))
                .satisfies(silent -> assertThat(silent.silentForByVoter()).containsOnlyKeys(Y, Z));
    }

    /** Voters report their uptime as the silence of an incarnation that they have never heard. */
    @Test
    void suspectsAMemberNoSoonerThanDAfterItJoined() {
        var y = leadingY();
        for (int i = 0; i < 20; i++) {
            y.passes(100).hears(X, y.twoWay(6)).hears(Z, y.twoWay(6));
        }
        var again = new Owner(X, Scene.TWO);

        y.on(new HeartbeatEvent.Watch(new TreeSet<>(Set.of(again, owner(Y), owner(Z))))).forget();

        assertThat(y.passes(99).hears(Z, y.twoWay(6)).passes(400).sent(Z, Message.SilenceAsk.class))
                .isEmpty();
        assertThat(y.passes(1).sent(Z, Message.SilenceAsk.class)).extracting(Message.SilenceAsk::about)
                .containsExactly(again);
    }

    @Test
    void oneBadLinkOfTheLeaderCausesNoSilenceReport() {
        var y = leadingY();

        for (int i = 0; i < 50; i++) {
            y.passes(100).hears(Z, y.twoWay(6));
            y.sent(Z, Message.SilenceAsk.class).forEach(ask -> y.hears(Z, silent(ask.inquiry(), 20)));
        }

        assertThat(y.sent(Z, Message.SilenceAsk.class)).isNotEmpty();
        assertThat(y.told(MembershipEvent.NodeSilent.class)).isEmpty();
    }

    @Test
    void aLeaderThatWasPausedDeclaresNobodySilentByItself() {
        var y = leadingY();

        y.nowMs += 5000;
        y.on(new HeartbeatEvent.Tick());

        assertThat(y.sent(Z, Message.SilenceAsk.class)).isNotEmpty();
        assertThat(y.told(MembershipEvent.NodeSilent.class)).isEmpty();
    }

    @Test
    void answersOlderThanDAreIgnored() {
        var y = leadingY().passes(400);
        y.hears(Z, y.twoWay(6)).passes(100);
        long inquiry = lastAsked(y, Z);

        y.hears(Z, silent(inquiry, 100)).passes(1000);

        assertThat(y.told(MembershipEvent.NodeSilent.class)).isEmpty();
    }

    @Test
    void asksAVoterAgainWhenItsReportedSilenceCouldReachD() {
        var y = leadingY().passes(400);
        y.hears(Z, y.twoWay(6)).passes(100);

        y.hears(Z, silent(lastAsked(y, Z), 490)).forget().passes(10);

        assertThat(y.sent(Z, Message.SilenceAsk.class)).hasSize(1);
    }

    /** Passes time in which x reports that index, and z the leader's own. */
    private static void lags(Scene y, long xApplied, Duration time) {
        for (long passed = 0; passed < time.toMillis(); passed += 200) {
            y.hears(X, y.twoWay(xApplied)).hears(Z, y.twoWay(6)).hears(Z, y.member(y.nowMs)).passes(200);
        }
    }

    @Test
    void reportsAMemberThatIsHeardButAppliesNothingOnlyAfterTheTimeForACleanStop() {
        var y = leadingY();

        lags(y, 3, Duration.ofMinutes(1));
        lags(y, 4, StallPhase.MEMBER_LIMIT.minusSeconds(1));
        assertThat(y.told(MembershipEvent.NodeStalled.class)).isEmpty();
        lags(y, 4, Duration.ofSeconds(2));

        assertThat(y.told(MembershipEvent.NodeStalled.class)).extracting(MembershipEvent.NodeStalled::node)
                .containsExactly(X);
        assertThat(y.told(MembershipEvent.NodeSilent.class)).isEmpty();
    }

    private static void xIsAhead(Scene y, Duration time, NodeName... heardByX) {
        for (long passed = 0; passed < time.toMillis(); passed += 100) {
            y.passes(100).hears(X, y.twoWay(20)).hears(X,
                    new Message.Answer(Scene.ONE, y.nanos(), Standing.MEMBER, 20, 0, List.of(heardByX)));
        }
    }

    @Test
    void aMemberFindsItsOwnLogStalledAndCountsNoTimeWithoutAMajority() {
        var y = followingX(Y);

        xIsAhead(y, Duration.ofSeconds(1), X, Y, Z);
        y.passes(StallPhase.OWN_LIMIT.toMillis());
        xIsAhead(y, StallPhase.OWN_LIMIT.minusSeconds(1), X, Y, Z);
        assertThat(y.told(MembershipEvent.NodeStalled.class)).isEmpty();
        xIsAhead(y, Duration.ofSeconds(2), X, Y, Z);

        assertThat(y.told(MembershipEvent.NodeStalled.class)).extracting(MembershipEvent.NodeStalled::node)
                .containsExactly(Y);
    }

    @Test
    void aMemberStaysIfTheVoterAheadOfItHasNoMajorityWithoutIt() {
        var y = followingX(Y);

        xIsAhead(y, StallPhase.OWN_LIMIT.plusSeconds(1), X, Y);

        assertThat(y.told(MembershipEvent.NodeStalled.class)).isEmpty();
    }

    @Test
    void aReplicaThatIsClosedAndOpenedGainsNoTime() {
        var y = followingX(Y);

        xIsAhead(y, StallPhase.OWN_LIMIT.minusSeconds(1), X, Y, Z);
        y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.NoLeader()));
        xIsAhead(y, Duration.ofSeconds(2), X, Y, Z);

        assertThat(y.told(MembershipEvent.NodeStalled.class)).hasSize(1);
    }

    @Test
    void aVoterWithoutALeaderIsAheadOfNobody() {
        var y = followingX(Y).forget();

        y.hears(Z, y.twoWay(1)).on(new HeartbeatEvent.LeadershipKnown(new Leadership.NoLeader()))
                .hears(Z, y.twoWay(1));

        assertThat(y.sent(Z, Message.Answer.class)).extracting(Message.Answer::appliedIndex)
                .containsExactly(6L, -1L);
    }

    @Test
    void aFollowerKnowsHowLongEntriesHaveWaited() {
        var y = followingX(Y).on(new HeartbeatEvent.LogGrew(new LogEnd(2, 7))).passesWith(4000, X, Z);
        assertThat(y.state.logWaited(Y, y.nanos())).hasSeconds(4);

        y.on(new HeartbeatEvent.LogApplied(5, 7));

        assertThat(y.state.logWaited(Y, y.nanos())).isZero();
    }

    @Test
    void aLeaderThatNobodyAnswersResigns() {
        var y = leadingY();

        assertThat(y.passes(499).did(HeartbeatEffect.Resign.class)).isEmpty();
        y.passes(1);

        assertThat(y.did(HeartbeatEffect.Resign.class)).hasSize(1);
        assertThat(y.told(MembershipEvent.ContactLost.class)).hasSize(1);
    }

    @Test
    void aLeaderMaySubmitOnlyWithinLOfContactWithAMajority() {
        var y = leadingY().passes(100);
        y.hears(Z, Scene.answer(Scene.ONE, y.nowMs, Standing.UNKNOWN, 0));

        assertThat(y.state.contactUntil(Scene.TIMINGS)).isEqualTo((y.nowMs + 300) * 1_000_000);
    }

    private static void confirmsSilence(Scene y) {
        y.sent(Z, Message.SilenceAsk.class).forEach(ask -> y.hears(Z, silent(ask.inquiry(), 30_000)));
    }

    @Test
    void afterATimeWithoutAMajorityEveryNodeGetsTwoDToBeHeard() {
        var y = leadingY().passes(4000);

        confirmsSilence(y);
        confirmsSilence(y.passesWith(1000, Z));
        assertThat(y.told(MembershipEvent.NodeSilent.class)).isEmpty();
        confirmsSilence(y.passesWith(100, Z));

        assertThat(y.told(MembershipEvent.NodeSilent.class)).extracting(MembershipEvent.NodeSilent::node)
                .containsExactly(X);
    }

    @Test
    void aNewLeaderThatNeverLostTheMajorityReportsTheOldOneAtOnce() {
        var y = Scene.settled(Y).on(new HeartbeatEvent.Watch(new TreeSet<>(Set.of(owner(X), owner(Z)))))
                .on(new HeartbeatEvent.LeadershipKnown(new Leadership.Follows(X, 2)))
                .passesWith(1000, X, Z).passesWith(500, Z).forget();

        confirmsSilence(y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.Leads(3))));

        assertThat(y.told(MembershipEvent.NodeSilent.class)).hasSize(1);
    }

    @Test
    void aLeaderThatWasElectedEarlyReportsTheOldOneOnlyAfterD() {
        var y = Scene.settled(Y).on(new HeartbeatEvent.Watch(new TreeSet<>(Set.of(owner(X), owner(Z)))))
                .on(new HeartbeatEvent.LeadershipKnown(new Leadership.Follows(X, 2)))
                .passesWith(1000, X, Z).passesWith(400, Z).forget()
                .on(new HeartbeatEvent.LeadershipKnown(new Leadership.Leads(3)));

        confirmsSilence(y.passes(99));
        assertThat(y.told(MembershipEvent.NodeSilent.class)).isEmpty();
        confirmsSilence(y.passes(1));

        assertThat(y.told(MembershipEvent.NodeSilent.class)).hasSize(1);
    }

    @Test
    void aNodeThatIsRejoiningIsHeardForALimitedTime() {
        var y = leadingY();

        for (int i = 0; i < 55; i++) {
            assertThat(y.told(MembershipEvent.NodeSilent.class)).isEmpty();
            y.hears(X, new Message.Renew(Scene.TWO, y.nanos(), 6, Message.Hearing.TWO_WAY));
            confirmsSilence(y.passesWith(100, Z));
        }

        assertThat(y.told(MembershipEvent.NodeSilent.class)).hasSize(1);
    }

    @Test
    void aLeaderWhoseLogDoesNotAdvanceResignsAndIsMorePatientTheNextTime() {
        var y = leadingY().on(new HeartbeatEvent.LogGrew(new LogEnd(2, 7)));

        assertThat(y.passesWith(2900, X, Z).did(HeartbeatEffect.Resign.class)).isEmpty();
        assertThat(y.passesWith(100, X, Z).did(HeartbeatEffect.Resign.class)).hasSize(1);
        y.forget().on(new HeartbeatEvent.LeadershipKnown(new Leadership.Elected()));
        assertThat(y.passesWith(19_900, X, Z).did(HeartbeatEffect.Resign.class)).isEmpty();
        assertThat(y.passesWith(100, X, Z).did(HeartbeatEffect.Resign.class)).hasSize(1);
    }

    @Test
    void aLeaderWhoseLogAdvancesSlowlyStays() {
        var y = leadingY().on(new HeartbeatEvent.LogGrew(new LogEnd(2, 20)));

        for (int index = 7; index < 12; index++) {
            y.passesWith(2000, X, Z).on(new HeartbeatEvent.LogApplied(5, index));
        }

        assertThat(y.did(HeartbeatEffect.Resign.class)).isEmpty();
    }
}
