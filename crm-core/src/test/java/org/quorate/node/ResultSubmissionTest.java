package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** Tests how a node orders and retries the results that it submits to the log. */
class ResultSubmissionTest {

    private final OneNode node = OneNode.member();
    private final Story story = node.story;

    @Test
    void aResultIsSubmittedUntilTheLogHasIt() {
        story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();
        node.ended(1, ExitCode.OK);
        var submit = node.submitted().getFirst();

        node.tell(new NodeEvent.NotAnswered(submit, "no leader"));
        node.renew();
        assertThat(node.pass(LogSubmissions.RETRY)).contains(submit);
        node.tell(new NodeEvent.NotAnswered(submit, "no leader"));
        node.renew();
        assertThat(node.pass(LogSubmissions.RETRY)).doesNotContain(submit);
        node.renew();
        assertThat(node.pass(LogSubmissions.RETRY)).contains(submit);

        node.tell(new NodeEvent.NotAnswered(submit, "late"));
        story.apply(submit.command());
        node.observeState();
        node.renew();
        assertThat(node.pass(Duration.ofSeconds(5))).doesNotContain(submit);
    }

    private NodeEffect.Submit stoppedAndStartedAgain() {
        node.running("db");
        story.adopt(fresh(stop("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));
        node.observeState();
        node.ended(1, ExitCode.OK);
        var stopped = node.submitted().getFirst();
        assertThat(node.begun()).isEqualTo("start db");
        node.ended(2, ExitCode.OK);
        assertThat(node.commands()).isEmpty();
        return stopped;
    }

    /** The last result in the log sets the state, so the order matters. */
    @Test
    void resultsOfOneResourceAreSubmittedInOrder() {
        var stopped = stoppedAndStartedAgain();

        node.tell(new NodeEvent.NotAnswered(stopped, "no leader"));
        assertThat(node.commands()).isEmpty();
        node.renew();
        assertThat(node.pass(LogSubmissions.RETRY)).contains(stopped);
        assertThat(node.submitted()).containsExactly(stopped);

        node.tell(new NodeEvent.Answered(stopped, story.ended(1, 0)));
        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.ActionResult.class,
                result -> assertThat(result.action()).isEqualTo(story.action(2).id()));
        node.commit();
        assertThat(node.local.outbox()).isEqualTo(Outbox.EMPTY);
    }

    @Test
    void aCommittedResultUnblocksTheNextEvenIfItsAnswerIsLost() {
        stoppedAndStartedAgain();
        story.ended(1, 0);

        node.observeState();

        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.ActionResult.class,
                result -> assertThat(result.action()).isEqualTo(story.action(2).id()));
    }

    @Test
    void resultsOfOtherResourcesDoNotWait() {
        story.configure(primitive("web"));
        story.adopt(fresh(start("n1", 1, "db")), fresh(start("n1", 1, "web")));
        node.observeState();

        node.ended(1, ExitCode.OK);
        assertThat(node.commands()).hasSize(1);
        node.ended(2, ExitCode.OK);
        assertThat(node.commands()).hasSize(1);
    }

    @Test
    void aRefusedResultIsNotSubmittedAgain() {
        story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();
        node.ended(1, ExitCode.OK);
        var submit = node.submitted().getFirst();

        node.refused(submit);

        assertThat(node.local.outbox().open()).isEmpty();
        assertThat(node.all(NodeEffect.Say.class)).anyMatch(say -> say.line().startsWith("refused"));
    }

    @Test
    void aLateResultOfASupersededActionIsIgnored() {
        story.adopt(fresh(probe("n1", 1, "db")));
        node.observeState();
        var old = story.action(1).id();
        story.adopt(fresh(probe("n2", 1, "db")));
        node.observeState();

        node.tell(new NodeEvent.ActionEnded(old, new org.quorate.agent.AgentOutcome.CouldNotRun("x"),
                Duration.ZERO));

        assertThat(node.commands()).isEmpty();
        assertThat(node.local.actions().failed()).isEmpty();
    }
}
