package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.Scene.ONE;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;
import static org.quorate.membership.lease.Scene.Z;
import static org.quorate.membership.lease.Scene.owner;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standing;

/** Y is the leader. It hears Z but not X. */
class ContactTest {

    private static Scene leadingY() {
        var y = Scene.settled(Y);
        y.hears(X, y.twoWay(6)).hears(Z, y.twoWay(6));
        return y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.Leads(2)))
                .on(new HeartbeatEvent.Watch(new TreeSet<>(Set.of(owner(X), owner(Y), owner(Z))))).forget();
    }

    /** X was silent for long, and is no member any more. */
    private static Scene leadingYWithoutX() {
        return hearsZ(leadingY().on(new HeartbeatEvent.StandingsApplied(Scene.lost(7, X)))
                .on(new HeartbeatEvent.Watch(new TreeSet<>(Set.of(owner(Y), owner(Z))))), 40, Y, Z).forget();
    }

    private static Message.Answer hearing(Scene scene, NodeName... nodes) {
        return new Message.Answer(ONE, scene.nanos(), Standing.MEMBER, 6, 0, List.of(nodes));
    }

    /** Lets Z send heartbeats, answer every Renew, and report the nodes that it hears. */
    private static Scene hearsZ(Scene y, int periods, NodeName... heardByZ) {
        for (int i = 0; i < periods; i++) {
            y.passes(100).hears(Z, y.twoWay(6)).hears(Z, hearing(y, heardByZ));
        }
        return y;
    }

    private static List<NodeName> handedTo(Scene y) {
        return y.did(HeartbeatEffect.HandOver.class).stream().map(HeartbeatEffect.HandOver::to).toList();
    }

    @Test
    void aLeaderWithABadLinkHandsOverToABetterConnectedVoter() {
        var y = leadingY();

        assertThat(handedTo(hearsZ(y, 9, X, Y, Z))).isEmpty();
        assertThat(handedTo(hearsZ(y, 2, X, Y, Z))).containsExactly(Z);
        assertThat(y.told(MembershipEvent.NodeSilent.class)).isEmpty();
    }

    @Test
    void aLostNodeThatOnlyAnotherVoterHearsGetsALeaderThatItCanJoin() {
        var y = leadingYWithoutX();

        assertThat(handedTo(hearsZ(y, 5, X, Y, Z))).isEmpty();
        assertThat(handedTo(hearsZ(y, 1, X, Y, Z))).containsExactly(Z);
    }

    @Test
    void aReturningNodeThatAnotherVoterHearsALittleSoonerCausesNoHandOver() {
        var y = hearsZ(leadingYWithoutX(), 4, X, Y, Z);

        for (int i = 0; i < 20; i++) {
            hearsZ(y.hears(X, y.twoWay(6)), 1, X, Y, Z);
        }

        assertThat(handedTo(y)).isEmpty();
    }

    @Test
    void theWaitBeginsAnewWhenNoVoterHasHeardTheNodeInBetween() {
        var y = leadingYWithoutX();

        for (int i = 0; i < 5; i++) {
            hearsZ(hearsZ(y, 4, X, Y, Z), 1, Y, Z);
        }

        assertThat(handedTo(y)).isEmpty();
    }

    @Test
    void aNewLeadershipWaitsAnew() {
        var y = hearsZ(leadingYWithoutX(), 4, X, Y, Z)
                .on(new HeartbeatEvent.LeadershipKnown(new Leadership.Leads(3)));

        assertThat(handedTo(hearsZ(y, 4, X, Y, Z))).isEmpty();
    }

    @Test
    void aNodeThatIsNoVoterYetCausesNoHandOver() {
        var y = leadingYWithoutX();

        assertThat(handedTo(hearsZ(y, 40, new NodeName("w"), Y, Z))).isEmpty();
    }

    /** A voter that is still reading its log may send its Renews by an old list of voters. */
    @Test
    void aVoterThatAnswersNeedsNoLeadershipToHearItself() {
        var y = leadingY();

        for (int i = 0; i < 40; i++) {
            y.passes(100).hears(Z, hearing(y, Y, Z));
        }

        assertThat(handedTo(y)).isEmpty();
    }

    @Test
    void aHandOverIsRequestedAtMostOnceInFourD() {
        assertThat(handedTo(hearsZ(leadingY(), 29, X, Y, Z))).hasSize(1);
        assertThat(handedTo(hearsZ(leadingY(), 31, X, Y, Z))).hasSize(2);
    }

    @Test
    void aMemberThatNoVoterHearsCausesNoHandOver() {
        assertThat(handedTo(hearsZ(leadingY(), 40, Y, Z))).isEmpty();
    }

    @Test
    void aVoterWithAnotherBadLinkDoesNotGetLeadership() {
        assertThat(handedTo(hearsZ(leadingY(), 40, X, Z))).isEmpty();
    }

    @Test
    void anOldConnectivityReportIsIgnored() {
        var y = hearsZ(leadingY(), 5, X, Y, Z);

        for (int i = 0; i < 20; i++) {
            y.passes(100).hears(Z, y.twoWay(6));
        }

        assertThat(handedTo(y)).isEmpty();
    }

    @Test
    void aLeaderThatWasPausedHandsNothingOverByItself() {
        var y = hearsZ(leadingY(), 5, X, Y, Z);

        y.nowMs += 5000;
        y.on(new HeartbeatEvent.Tick());

        assertThat(handedTo(y)).isEmpty();
    }

    @Test
    void aRequestedHandOverNeedsAnEquallyConnectedTarget() {
        var y = hearsZ(leadingY(), 3, Y, Z);
        y.hears(X, y.twoWay(6)).on(new HeartbeatEvent.HandOverAsked(Z));
        assertThat(handedTo(y)).isEmpty();

        hearsZ(y, 1, X, Y, Z).on(new HeartbeatEvent.HandOverAsked(Z));

        assertThat(handedTo(y)).containsExactly(Z);
    }
}
