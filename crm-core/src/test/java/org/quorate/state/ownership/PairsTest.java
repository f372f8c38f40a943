package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fence;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Outcome;
import org.quorate.state.Story;
import org.quorate.state.Voter;
import org.quorate.state.VoterChange;
import org.quorate.state.Voters;
import org.quorate.state.Warrant;

/** When two nodes are a pair, and what each of them may do without the other. */
class PairsTest {

    private final Story story = Story.ofPair();

    private void goAlone() {
        story.apply(new Command.WentAlone(n("n1"), Warrant.FENCED, "power", 1, 1, Story.PAIR, NOON));
    }

    private void change(VoterChange change) {
        assertThat(story.apply(
                new Command.ChangeVoters(change.toString(), NOON, Story.ORIGIN, -1, Story.PAIR, change)))
                .isInstanceOf(Outcome.Accepted.class);
    }

    private void awaitArbiter() {
        change(new VoterChange.Add(n("a"), NodeStatus.Kind.ARBITER, "a:1", List.of("a:2")));
    }

    private void admitArbiter() {
        story.apply(new Command.VoterAdmitted(story.state().voters().version(), n("a"), 1, NOON));
    }

    @Test
    void twoNewNodesBecomeAPairUnaskedAndOldOnesOnRequest() {
        var two = Story.ofMembers(2);
        assertThat(Pairs.areDue(Story.ofMembers(1).state(), Story.PAIR)).isFalse();
        assertThat(Pairs.areDue(two.state(), Story.PAIR)).isTrue();
        two.apply(Story.joined("n2", 2, Story.TRAITS));
        assertThat(Pairs.areDue(two.state(), Story.PAIR)).isFalse();
        assertThat(Pairs.areDue(two.crm("property two-node=true").state(), Story.PAIR)).isTrue();
    }

    @Test
    void aNodeAndAnArbiterAreNoPair() {
        var voters = List.of(Story.PAIR.getFirst(),
                new Voter(n("n2"), NodeStatus.Kind.ARBITER, 1, "n2:1", List.of("n2:2")));

        assertThat(Pairs.areDue(Story.ofMembers(2).state(), voters)).isFalse();
    }

    @Test
    void aChangeThatLeavesTwoDataNodesMakesAPair() {
        assertThat(Pairs
                .isPair(Pairs.afterChange(Story.ofMembers(2).state(), Voters.NONE.or(Story.PAIR, NOON))))
                .isTrue();
    }

    @Test
    void noWaitEndsAnOwnerUntilAThirdMachineVotes() {
        assertThat(story.started("n1", 1, "db").owner("db", "n1").requiresFencing()).isTrue();
        awaitArbiter();
        assertThat(Pairs.keepsEverything(story.state())).isTrue();

        admitArbiter();

        assertThat(Pairs.keepsEverything(story.state())).isFalse();
    }

    @Test
    void aSurvivorWithAnArbiterObeysItsLease() {
        goAlone();
        change(new VoterChange.Remove(n("n2")));
        awaitArbiter();

        admitArbiter();

        assertThat(Pairs.keepsEverything(story.state())).isFalse();
    }

    @Test
    void aShotEndsThePeersOwnershipAndTheFencingThatWasUnderWay() {
        story.crm("primitive web ocf:quorate:Dummy", "primitive fencer stonith:fence_lab").started("n2", 1,
                "db");
        story.adopt(fresh(fence("n2", 1, "n1")), fresh(start("n1", 1, "web")));

        goAlone();

        assertThat(story.owners("db")).isEmpty();
        assertThat(story.node("n2").presence()).isEqualTo(NodeStatus.Presence.FENCED);
        assertThat(story.state().progress().hasEnded(story.action(1))).isTrue();
        assertThat(story.state().progress().hasEnded(story.action(2))).isFalse();
        assertThat(Stopgaps.dataNodes(story.state())).containsExactly(n("n1"), n("n2"));
    }

    @Test
    void aShotDoesNotEndWhatMayStillMigrateToThePeer() {
        story.started("n1", 1, "db").migrate("n1", "n2");

        goAlone();

        assertThat(story.owner("db", "n2").isArriving()).isTrue();
    }

    @Test
    void aPeerIsAwayAsPlannedOnceItHasLeftOrRestarts() {
        story.apply(new Command.NodeLeaving(n("n2"), i(1), NOON));
        assertThat(Pairs.isIn(story.state(), n("n2"))).isFalse();
        assertThat(Pairs.isPeerAwayAsPlanned(story.state(), n("n1"))).isFalse();

        story.apply(new Command.NodeLeft(n("n2"), i(1), NOON));

        assertThat(Pairs.isPeerAwayAsPlanned(story.state(), n("n1"))).isTrue();
    }

    @Test
    void withoutAMajorityANodeServesOnlyWhatNeedsNothingExclusiveOfTheOther() {
        story.crm("primitive power stonith:fence_lab meta exclusivity=at-least-one",
                "primitive web ocf:quorate:Dummy", "clone webs web").started("n1", 1, "db");
        assertThat(Stopgaps.areWanted(story.state())).isFalse();

        story.crm("primitive vip ocf:quorate:Dummy meta exclusivity=at-least-one",
                "colocation with inf: vip db");

        assertThat(Stopgaps.areWanted(story.state())).isTrue();
        assertThat(Stopgaps.served(story.state(), n("n1"))).containsExactly(r("vip"), r("web"));
        assertThat(Stopgaps.served(story.state(), n("n2"))).containsExactly(r("web"));
    }
}
