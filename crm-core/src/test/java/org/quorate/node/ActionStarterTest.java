package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fence;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.property;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Owner;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.ownership.FeatureLevel;

/** Tests when a node starts an action and when it waits. */
class ActionStarterTest {

    private final OneNode node = OneNode.member();
    private final Story story = node.story;

    private TakeoverQuestion question() {
        var asks = node.all(NodeEffect.Ask.class);
        assertThat(asks).hasSize(1);
        return asks.getFirst().question();
    }

    private void cleared(TakeoverQuestion question) {
        node.tell(new NodeEvent.TakeoverCleared(story.action(1).id(), question.id()));
    }

    private void runningElsewhere(String other) {
        story.started(other, 1, "db");
    }

    @Test
    void startsUnderALease() {
        story.adopt(fresh(start("n1", 1, "db")));

        node.observeState();

        assertThat(node.begun()).isEqualTo("start db");
        assertThat(node.observeState()).noneMatch(NodeEffect.RunAction.class::isInstance);
    }

    @Test
    void startsNothingWithoutALease() {
        node.pass(OneNode.LEASE);
        story.adopt(fresh(start("n1", 1, "db")));

        node.observeState();
        assertThat(node.begun()).isEmpty();

        node.renew();
        assertThat(node.begun()).isEqualTo("start db");
    }

    @Test
    void evenTheStopOfASharedAddressWaitsForALease() {
        story.configure(primitive("db", "exclusivity", "at-least-one"));
        node.running("db").pass(OneNode.LEASE);

        assertThat(node.given(fresh(stop("n1", 1, "db"))).begun()).isEmpty();
        node.renew();

        assertThat(node.begun()).isEqualTo("stop db");
    }

    @Test
    void runsNothingUntilAClusterWithoutGracesHasTodaysLevel() {
        var old = Story.ofEarlier(1, 2);
        var upgraded = OneNode.outside(old).restarted(Inheritance.NOTHING);

        assertThat(upgraded.given(fresh(probe("n1", 2, "db"))).begun()).isEmpty();
        old.apply(Story.joined("n2", 2));
        old.apply(new Command.RaiseLevel(FeatureLevel.NEWEST, Story.NOON));
        upgraded.observeState();

        assertThat(upgraded.begun()).isEqualTo("monitor db");
    }

    @Test
    void aProbeWaitsForALease() {
        node.pass(OneNode.LEASE);
        story.adopt(fresh(probe("n1", 1, "db")));
        node.observeState();
        assertThat(node.begun()).isEmpty();

        node.renew();

        assertThat(node.begun()).isEqualTo("monitor db");
    }

    @Test
    void aPositiveProbeIsReportedUnderALeaseOrRepeated() {
        story.adopt(fresh(probe("n1", 1, "db")));
        node.observeState();
        node.now += OneNode.LEASE.toNanos();

        node.ended(1, ExitCode.OK);
        assertThat(node.commands()).isEmpty();
        node.renew();

        assertThat(node.begun()).isEqualTo("monitor db");
    }

    @Test
    void startsNothingWhileAnotherOwnerIsNotLost() {
        runningElsewhere("n2");
        story.adopt(fresh(stop("n2", 1, "db")), fresh(start("n1", 1, "db"), 1));
        var regranted = story.state();
        story.ended(1, 0);
        var owners = regranted.resource(Story.r("db")).owners();
        var status = story.resource("db").withOwners(owners);

        node.tell(new NodeEvent.Applied(story.state().with(Story.r("db"), status)));
        assertThat(node.begun()).isEmpty();
        assertThat(node.all(NodeEffect.Ask.class)).isEmpty();

        node.observeState();
        assertThat(node.begun()).isEqualTo("start db");
    }

    @Test
    void asksWhetherAllLostOwnersAreGone() {
        runningElsewhere("n2");
        story.apply(lost("n2", 1));
        var lostAt = story.state().position().index();
        story.adopt(fresh(start("n1", 1, "db")));

        node.observeState();

        assertThat(node.begun()).isEmpty();
        var question = question();
        assertThat(question.owners()).containsExactly(new Owner(n("n2"), i(1)));
        assertThat(question.requiredIndex()).isEqualTo(lostAt);
        assertThat(question.leastAge()).isEqualTo(Duration.ofMillis(515));
        assertThat(node.observeState()).noneMatch(NodeEffect.Ask.class::isInstance);

        cleared(question);
        assertThat(node.begun()).isEqualTo("start db");
    }

    @Test
    void anAnswerWithoutALeaseIsNotEnough() {
        runningElsewhere("n2");
        story.apply(lost("n2", 1));
        story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();
        var question = question();
        node.pass(OneNode.LEASE);

        cleared(question);
        assertThat(node.begun()).isEmpty();

        node.renew();
        assertThat(node.begun()).isEqualTo("start db");
    }

    @Test
    void asksAgainWhenTheOwnersChange() {
        runningElsewhere("n2");
        story.apply(lost("n2", 1));
        story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();
        var first = question();
        story.apply(Story.joined("n2", 2));
        story.adopt(carried(story.action(1)), fresh(probe("n2", 2, "db")));
        story.ended(2, 0);
        story.apply(lost("n2", 2));

        node.observeState();
        assertThat(node.all(NodeEffect.Withdraw.class))
                .containsExactly(new NodeEffect.Withdraw(first.id()));
        assertThat(question().owners()).containsExactly(new Owner(n("n2"), i(2)));

        cleared(first);
        assertThat(node.begun()).isEmpty();
    }

    @Test
    void startsAtOnceWhenTheOwnerWasFenced() {
        runningElsewhere("n2");
        story.apply(lost("n2", 1));
        story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();
        story.apply(new Command.ConfirmDead("k", n("n2"), new Incarnation(1), Story.ORIGIN, Story.NOON));

        node.observeState();

        assertThat(node.begun()).isEqualTo("start db");
    }

    @Test
    void fencesSeveralNodesAtOnceOrOneAfterTheOther() {
        story.adopt(fresh(fence("n2", 1, "n1")), fresh(fence("n3", 1, "n1")));
        node.observeState();
        assertThat(node.all(NodeEffect.RunFence.class)).hasSize(2);

        story.apply(story.edit(property("concurrent-fencing", "false")));
        story.adopt(carried(story.action(1)), carried(story.action(2)), fresh(fence("n4", 1, "n1")));
        node.observeState();
        assertThat(node.all(NodeEffect.RunFence.class)).isEmpty();
        story.ended(1, 0);
        story.ended(2, 0);
        node.observeState();
        assertThat(node.all(NodeEffect.RunFence.class)).hasSize(1);
    }

    @Test
    void aQuestionIsWithdrawnWithItsAction() {
        story.configure(primitive("web"));
        runningElsewhere("n2");
        story.apply(lost("n2", 1));
        story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();
        var question = question();
        story.ended(1, 1);

        node.observeState();

        assertThat(node.all(NodeEffect.Withdraw.class))
                .containsExactly(new NodeEffect.Withdraw(question.id()));
    }

    @Test
    void aLocalSuccessUnblocksTheNextAction() {
        story.configure(primitive("web"));
        story.adopt(fresh(start("n1", 1, "db")), fresh(start("n1", 1, "web"), 1));
        node.observeState();

        node.ended(1, ExitCode.OK);

        assertThat(node.begun()).isEqualTo("start web");
        assertThat(node.commands()).singleElement().isInstanceOf(Command.ActionResult.class);
    }

    @Test
    void aLocalFailureBlocksTheNextAction() {
        story.configure(primitive("web"));
        story.adopt(fresh(start("n1", 1, "db")), fresh(start("n1", 1, "web"), 1));
        node.observeState();

        node.ended(1, ExitCode.ERROR);
        assertThat(node.begun()).isEmpty();
        node.commit();

        assertThat(node.begun()).isEmpty();
    }

    @Test
    void aRemoteSuccessCountsOnceItIsInTheLog() {
        story.adopt(fresh(probe("n2", 1, "db")), fresh(start("n1", 1, "db"), 1));
        node.observeState();
        assertThat(node.begun()).isEmpty();

        story.ended(1, 7);
        node.observeState();

        assertThat(node.begun()).isEqualTo("start db");
    }

    /** It has a deadline from its start on, so the start would be refused as too late and count as failed. */
    @Test
    void anInstanceWhosePromotionIsAdoptedStartsOnlyUnderALease() {
        var old = OneNode.member();
        old.pass(OneNode.LEASE);
        old.story.configure(Story.clone("dbs", "db", "promotable", "true"))
                .adopt(fresh(Story.start("n1", 1, "db")), fresh(Story.promote("n1", 1, "db"), 1));

        old.observeState();
        assertThat(old.begun()).isEmpty();
        old.renew();
        assertThat(old.begun()).isEqualTo("start db");
    }

    /** In a pair that result may never get there, and the DC would not know what ran after it. */
    @Test
    void whatFollowsAFencingWaitsForItsResultInTheLog() {
        node.story.apply(Story.lost("n2", 1));
        node.story.adopt(fresh(Story.fence("n2", 1, "n1")), fresh(Story.start("n1", 1, "db"), 1));
        node.observeState();

        node.ended(1, ExitCode.OK);
        assertThat(node.begun()).isEmpty();
        node.story.apply(node.commands().getFirst());
        node.observeState();
        assertThat(node.begun()).isEqualTo("start db");
    }
}
