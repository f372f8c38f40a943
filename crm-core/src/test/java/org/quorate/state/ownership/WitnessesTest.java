package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.codec.StateCodec;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.model.Role;
import org.quorate.state.Boot;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Outcome;
import org.quorate.state.RuleChange;
import org.quorate.state.Story;
import org.quorate.state.Voter;
import org.quorate.state.work.Work;
import org.quorate.witness.WitnessFixture;

class WitnessesTest extends WitnessFixture {

    @BeforeEach
    void submit() {
        submitAll();
    }

    private void threeNodes() {
        story = withWitness(Story.ofMembers(3));
        submitAll();
    }

    private List<NodeName> withdrawing() {
        return Witnesses.withdrawing(story.state(), NOON);
    }

    @Test
    void aSubmissionLastsAsLongAsItsBootAndSurvivesASnapshot() {
        story.apply(join(story, N1, "boot"));
        story.apply(join(story, N2, "next boot"));

        assertThat(standing(N1).terms()).contains(TERMS);
        assertThat(standing(N2).terms()).isEmpty();
        assertThat(StateCodec.decode(StateCodec.encode(story.state())).state()).isEqualTo(story.state());
    }

    @Test
    void aLateReportHasNoEffect() {
        var late = report(N1, Optional.of(TERMS), "");
        story.apply(report(N1, Optional.empty(), ""));
        var ofALostNode = report(N2, Optional.empty(), "");
        story.apply(Story.lost("n2", 2));

        assertThat(List.of(story.apply(late), story.apply(ofALostNode)))
                .containsOnly(new Outcome.Duplicate());
        story.apply(join(story, N2, "boot"));
        assertThat(story.apply(ofALostNode)).isEqualTo(new Outcome.Duplicate());
    }

    @Test
    void aWindowEndsOnlyWithTheNodesOwnReportAfterTheRestart() {
        restart(N2);
        story.apply(report(N1, Optional.of(TERMS), ""));
        story.apply(join(story, N2, "boot"));
        assertThat(List.of(standing(N1).window(), standing(N2).window()))
                .containsOnly(Command.NodeRestarting.WINDOW);

        story.apply(report(N1, Optional.of(TERMS), ""));

        assertThat(standing(N1).window()).isZero();
    }

    @Test
    void aLeavingNodeWithdrawsOnceItIsIdleAndItsPeerAtOnce() {
        story.started("n1", 2, "db");
        assertThat(withdrawing()).isEmpty();

        story.apply(new Command.NodeLeaving(N1, Story.i(2), NOON));
        assertThat(withdrawing()).containsExactly(N2);

        story.ran(Story.stop("n1", 2, "db"), 0);
        assertThat(withdrawing()).containsExactly(N1, N2);
    }

    @Test
    void anUnmanagedResourceExcusesItsOwner() {
        story.started("n1", 2, "db").crm("primitive db ocf:heartbeat:Filesystem meta is-managed=false");

        assertThat(withdrawing()).containsExactly(N1);
    }

    @Test
    void ofThreeTheLastWithdrawsBeforeItLosesItsQuorum() {
        threeNodes();
        story.apply(Story.lost("n3", 2));
        assertThat(withdrawing()).isEmpty();

        story.apply(new Command.NodeLeaving(N2, Story.i(2), NOON));

        assertThat(withdrawing()).containsExactly(N1, N2);
    }

    @Test
    void theTargetOfTheDcIsLostAndStaysOutUntilTheFencingHasEnded() {
        threeNodes();
        var fence = new Work.Fence(N1, Story.i(2), N2, Story.r("witness"), Story.TIMEOUT);
        assertThat(WitnessOrder.of(story.state(), fence)).isEmpty();

        story.adopt(Story.fresh(fence));

        assertThat(WitnessOrder.of(story.state(), fence).orElseThrow().question(1).orElseThrow().owners())
                .contains(new Owner(N1, Incarnation.NONE));
        assertThat(story.apply(join(story, N1, "boot"))).isInstanceOf(Outcome.Refused.class);
        assertThat(Witnesses.isBarred(story.state(), N1, new Boot("n1", "next boot"))).isFalse();
        assertThat(Witnesses.isBarred(story.state(), N2, new Boot("n2", "boot"))).isFalse();
        var action = story.action(1).id();
        story.apply(new Command.ActionResult(action, N2, Story.i(2), Story.record(action, 1), NOON));
        assertThat(story.apply(join(story, N1, "boot"))).isInstanceOf(Outcome.Accepted.class);
    }

    @Test
    void aPowerSwitchCostsItsTargetNoMembership() {
        story.adopt(Story.fresh(Story.fence("n1", 2, "n2")));

        assertThat(story.node("n1").isMember()).isTrue();
    }

    @Test
    void aChangeOfVotersOutwaitsTheLeasesThatFeedWatchdogs() {
        assertThat(Witnesses.longestPatience(story.state())).isZero();

        var third = story.state().voters()
                .admitted(new Voter(Story.n("a"), NodeStatus.Kind.ARBITER, 1, "a:1", List.of("a:2")), NOON);

        assertThat(Witnesses.longestPatience(story.state().withVoters(third))).hasMillis(8240);
    }

    @Test
    void theTargetOfALiveMigrationCannotBeFenced() {
        story.adopt(
                Story.fresh(new Work.Run(N2, Story.i(2), Story.r("db"), Work.Task.MIGRATE_FROM, Duration.ZERO,
                        Role.STARTED, Story.TIMEOUT, Map.of(Work.Run.SOURCE, "n1", Work.Run.TARGET, "n2"))));

        assertThat(Witnesses.canFence(story.state(), N1)).isTrue();
        assertThat(WitnessOrder.inPair(List.of(story.state()), N2)).isEmpty();
    }

    @Test
    void aNodeNeedsAJoinANewVersionEverywhereAndGraces() {
        story = withWitness(Story.ofEarlier(FeatureLevel.NEWEST, 2));
        assertThat(Witnesses.obstacle(story.state(), Story.n("n3")).orElseThrow()).contains("never joined");
        assertThat(Witnesses.obstacle(story.state(), N1)).isPresent();

        story.apply(new Command.TurnOnGraces(Story.NOON));
        story.apply(Story.joined("n3", 1, Story.traitsAt(RuleChange.ACCESS.level())));

        assertThat(Witnesses.obstacle(story.state(), N1).orElseThrow()).contains("upgrade of [n3]");
    }

    @Test
    void theFirstVersionWithAWitnessIsNewEnough() {
        story = withWitness(Story.ofLastRelease(2));
        story.apply(Story.joined("n3", 1, Story.traitsAt(RuleChange.WITNESS.level())));

        assertThat(Witnesses.obstacle(story.state(), N1)).isEmpty();
    }

    @Test
    void theReturnOfAPairsPeerWaitsForNoWatchdog() {
        var peer = Story.PAIR.getLast();

        assertThat(Witnesses.longestPatience(
                story.state().withVoters(story.state().voters().without(peer, NOON).admitted(peer, NOON))))
                .isZero();
    }

    @Test
    void whereNothingIsManagedOnlyTheOwnersWithdraw() {
        story.started("n1", 2, "db").crm("rsc_defaults is-managed=false");

        assertThat(withdrawing()).containsExactly(N1);
    }
}
