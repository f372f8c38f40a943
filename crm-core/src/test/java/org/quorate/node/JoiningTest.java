package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Story;

/** Tests how a node joins, leaves and restarts. */
class JoiningTest {

    @Test
    void joinsUnderTheNextIncarnation() {
        var story = new Story();
        story.apply(Story.joined("n1", 1));
        story.apply(Story.joined("n1", 2));
        var node = OneNode.outside(story);

        node.observeState();

        assertThat(node.all(NodeEffect.TakeIncarnation.class))
                .containsExactly(new NodeEffect.TakeIncarnation(i(3)));
        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.NodeJoined.class,
                joined -> assertThat(joined.incarnation()).isEqualTo(i(3)));
    }

    @Test
    void becomesAMemberWhenTheJoinIsCommitted() {
        var node = OneNode.outside(new Story());
        node.tell(new NodeEvent.Woken());

        node.commit();

        assertThat(node.isIn(Intent.STAY)).isTrue();
    }

    @Test
    void doesNotAdoptTheIncarnationOfAnotherDaemon() {
        var story = new Story();
        story.apply(new Command.NodeJoined(n("n1"), i(1), "earlier", Story.TRAITS, Story.NOON));
        var node = OneNode.outside(new Story());
        node.tell(new NodeEvent.Woken());

        node.tell(new NodeEvent.Applied(story.state()));

        assertThat(node.local.phase()).isInstanceOf(Phase.Joining.class);
    }

    @Test
    void aRefusedJoinIsRetriedSoonWithTheNewerState() {
        var story = new Story();
        var node = OneNode.outside(story);
        node.tell(new NodeEvent.Woken());
        var first = node.submitted().getFirst();
        story.apply(new Command.NodeJoined(n("n1"), i(1), "earlier", Story.TRAITS, Story.NOON));

        node.refused(first);
        node.observeState();
        assertThat(node.commands()).isEmpty();
        node.pass(Joining.AGAIN);

        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.NodeJoined.class,
                joined -> assertThat(joined.incarnation()).isEqualTo(i(2)));
    }

    @Test
    void anUnansweredJoinIsTriedAgain() {
        var node = OneNode.outside(new Story());
        node.tell(new NodeEvent.Woken());

        node.tell(new NodeEvent.NotAnswered(node.submitted().getFirst(), "no leader"));
        assertThat(node.pass(Joining.RETRY.minusMillis(1))).noneMatch(NodeEffect.Submit.class::isInstance);
        node.pass(Duration.ofMillis(1));

        assertThat(node.commands()).hasSize(1);
        assertThat(node.local.outbox().open()).hasSize(1);
    }

    @Test
    void aLeaseReceivedWhileJoiningCounts() {
        var node = OneNode.outside(new Story());
        node.tell(new NodeEvent.Woken());
        node.renew();
        node.story.apply(Story.joined("n1", 1));
        node.story.configure(Story.primitive("db"));
        node.story.adopt(Story.fresh(Story.start("n1", 1, "db")));

        node.observeState();

        assertThat(node.begun()).isEqualTo("start db");
    }

    @Test
    void aLeaseOfAnotherIncarnationIsIgnored() {
        var node = OneNode.member();
        node.now += OneNode.LEASE.toNanos();
        node.tell(new NodeEvent.LeaseHeld(i(2), node.now + OneNode.LEASE.toNanos()));
        node.story.adopt(Story.fresh(Story.start("n1", 1, "db")));

        node.observeState();

        assertThat(node.begun()).isEmpty();
    }

    @Test
    void aLaggingNodeDoesNotRepeatItsLeaveRequest() {
        var node = OneNode.member().running("db");
        node.tell(new NodeEvent.LeaveAsked());
        var asked = node.submitted().getLast();

        node.tell(new NodeEvent.Answered(asked, new Outcome.Duplicate()));

        assertThat(node.commands()).isEmpty();
    }

    @Test
    void leavesWhenNothingRunsAnyMore() {
        var node = OneNode.member().running("db");

        node.tell(new NodeEvent.LeaveAsked());
        assertThat(node.commands()).singleElement().isInstanceOf(Command.NodeLeaving.class);
        node.commit();
        assertThat(node.commands()).isEmpty();

        node.story.adopt(Story.fresh(Story.stop("n1", 1, "db")));
        node.observeState();
        assertThat(node.begun()).isEqualTo("stop db");
        node.ended(1, org.quorate.agent.ExitCode.OK);
        node.story.apply(node.submitted().getLast().command());
        node.observeState();
        assertThat(node.commands()).singleElement().isInstanceOf(Command.NodeLeft.class);
        node.story.apply(node.submitted().getLast().command());
        node.observeState();

        assertThat(node.all(NodeEffect.Exit.class)).hasSize(1);
        assertThat(node.local.phase()).isEqualTo(new Phase.Gone());
    }

    @Test
    void leavesOnceADeletedResourceHasStopped() {
        var node = OneNode.member().running("db");
        node.story.delete("db");
        node.story.adopt(Story.fresh(Story.stop("n1", 1, "db")));
        node.observeState();
        node.ended(1, org.quorate.agent.ExitCode.OK);
        node.commit();

        node.tell(new NodeEvent.LeaveAsked());
        node.story.apply(node.submitted().getLast().command());
        node.observeState();

        assertThat(node.commands()).singleElement().isInstanceOf(Command.NodeLeft.class);
    }

    /** The log answers before this node has applied the entry. The local state may lag for a long time. */
    @Test
    void anAnsweredRequestIsNotRepeatedWhileTheLocalStateLags() {
        var node = OneNode.member();
        node.tell(new NodeEvent.LeaveAsked());
        var leaving = node.submitted().getLast();

        var outcome = node.story.apply(leaving.command());
        node.tell(new NodeEvent.Answered(leaving, outcome));
        assertThat(node.commands()).isEmpty();
        node.renew();
        assertThat(node.commands()).isEmpty();

        node.observeState();
        var left = node.submitted().getLast();
        assertThat(left.command()).isInstanceOf(Command.NodeLeft.class);
        node.tell(new NodeEvent.Answered(left, node.story.apply(left.command())));
        assertThat(node.commands()).isEmpty();
        node.observeState();
        assertThat(node.local.phase()).isEqualTo(new Phase.Gone());
    }

    @Test
    void aRestartRequestIsNotRetriedAfterALateAnswer() {
        var node = OneNode.member();
        node.tell(new NodeEvent.RestartAsked());
        var submit = node.submitted().getLast();
        node.tell(new NodeEvent.NotAnswered(submit, "no leader"));

        node.tell(new NodeEvent.Answered(submit, node.story.apply(submit.command())));
        assertThat(node.commands()).isEmpty();
        node.renew();
        node.pass(LogSubmissions.RETRY);
        assertThat(node.commands()).isEmpty();

        node.observeState();
        assertThat(node.local.phase()).isEqualTo(new Phase.Away());
    }

    @Test
    void restartsUnderADeadlineThatTheLogKnows() {
        var node = OneNode.member().running("db");

        node.tell(new NodeEvent.RestartAsked());
        assertThat(node.commands()).singleElement().isInstanceOf(Command.NodeRestarting.class);
        assertThat(node.all(NodeEffect.Exit.class)).isEmpty();
        var submit = node.submitted().getLast();
        node.story.apply(submit.command());
        node.observeState();

        assertThat(node.guard("db"))
                .isEqualTo(node.now + OneNode.LEASE.plus(OneNode.BUDGET.multipliedBy(9).dividedBy(10))
                        .plus(Command.NodeRestarting.WINDOW).toNanos());
        assertThat(node.all(NodeEffect.Exit.class)).hasSize(1);
        node.pass(OneNode.LEASE);
        assertThat(node.isolated()).isEmpty();
        assertThat(node.all(NodeEffect.Instruct.class)).isEmpty();
    }

    @Test
    void doesNotRestartInTheMiddleOfAnAction() {
        var node = OneNode.member();
        node.story.adopt(Story.fresh(Story.start("n1", 1, "db")));
        node.observeState();

        node.tell(new NodeEvent.RestartAsked());
        node.story.apply(node.submitted().getLast().command());
        node.observeState();
        assertThat(node.all(NodeEffect.Exit.class)).isEmpty();

        node.ended(1, org.quorate.agent.ExitCode.OK);
        assertThat(node.all(NodeEffect.Exit.class)).hasSize(1);
    }

    @Test
    void leavesWithoutWaitingLongerThanShutdownEscalation() {
        var node = OneNode.member().running("db");
        node.story.apply(node.story.edit(Story.property("shutdown-escalation", "10s")));
        node.tell(new NodeEvent.LeaveAsked());
        node.commit();
        node.tell(new NodeEvent.LeaseHeld(Story.i(1), node.now + Duration.ofHours(1).toNanos()));

        node.pass(Duration.ofSeconds(9));
        assertThat(node.isIn(Intent.LEAVE)).isTrue();
        node.pass(Duration.ofSeconds(1));

        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void leavesOnItsOwnWithoutALease() {
        var node = OneNode.member();
        node.pass(OneNode.LEASE);
        assertThat(node.isIn(Intent.STAY)).isTrue();

        node.tell(new NodeEvent.LeaveAsked());

        assertThat(node.all(NodeEffect.Exit.class)).hasSize(1);
    }

    @Test
    void leavesBeforeItHasJoined() {
        var node = OneNode.outside(new Story());
        node.tell(new NodeEvent.Woken());

        node.tell(new NodeEvent.LeaveAsked());

        assertThat(node.all(NodeEffect.Exit.class)).hasSize(1);
    }
}
