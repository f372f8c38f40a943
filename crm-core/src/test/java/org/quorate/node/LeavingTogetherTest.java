package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** Tests a shutdown of several nodes at once, as seen by n1. */
class LeavingTogetherTest {

    private final OneNode node = OneNode.member();

    private void runsOnN2() {
        node.story.adopt(Story.fresh(Story.start("n2", 1, "db")));
        node.story.apply(Story.result(node.story.action(1), 0));
    }

    private void asksToLeave(String name) {
        node.story.apply(new Command.NodeLeaving(n(name), i(1), Story.NOON));
    }

    private void leaves() {
        node.tell(new NodeEvent.LeaveAsked());
        node.story.apply(node.submitted().getLast().command());
        node.story
                .apply(new Command.TermsTaken(n("n2"), i(1), node.story.state().position().index(), List.of(),
                        Story.NOON));
        node.observeState();
    }

    private void passWithLease(Duration time) {
        node.tell(new NodeEvent.LeaseHeld(i(1), node.now + Duration.ofHours(1).toNanos()));
        node.pass(time);
    }

    @Test
    void anIdleVoterStaysUntilTheNodeThatNeedsItsVoteHasStopped() {
        runsOnN2();
        asksToLeave("n2");
        asksToLeave("n3");

        leaves();
        assertThat(node.commands()).isEmpty();
        passWithLease(Duration.ofMinutes(10));
        assertThat(node.commands()).isEmpty();
        node.story.adopt(Story.fresh(Story.stop("n2", 1, "db")));
        node.story.apply(Story.result(node.story.action(1), 0));
        node.observeState();

        assertThat(node.commands()).singleElement().isInstanceOf(Command.NodeLeft.class);
    }

    @Test
    void aVoterThatCanBeSparedLeavesAtOnce() {
        runsOnN2();
        asksToLeave("n2");

        leaves();

        assertThat(node.commands()).singleElement().isInstanceOf(Command.NodeLeft.class);
    }

    @Test
    void theLastNeededVoterWaitsBrieflyForABusyNodeToAskToo() {
        runsOnN2();
        asksToLeave("n3");

        leaves();
        assertThat(node.commands()).isEmpty();
        passWithLease(Leaving.STRAGGLERS);

        assertThat(node.commands()).singleElement().isInstanceOf(Command.NodeLeft.class);
    }

    @Test
    void aNeededVoterStaysNoLongerThanShutdownEscalation() {
        runsOnN2();
        asksToLeave("n2");
        asksToLeave("n3");
        leaves();

        passWithLease(Duration.ofMinutes(20));

        assertThat(node.commands()).singleElement().isInstanceOf(Command.NodeLeft.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aStepOfTheWallClockDoesNotChangeShutdownEscalation(int hours) {
        runsOnN2();
        asksToLeave("n2");
        asksToLeave("n3");
        leaves();
        node.wallStep = Duration.ofHours(hours);

        passWithLease(Duration.ofMinutes(19));
        assertThat(node.commands()).isEmpty();
        passWithLease(Duration.ofMinutes(1));

        assertThat(node.commands()).singleElement().isInstanceOf(Command.NodeLeft.class);
    }

    @Test
    void aNeededVoterOutlastsAHiccupButNotALostQuorum() {
        runsOnN2();
        asksToLeave("n2");
        asksToLeave("n3");
        leaves();

        node.pass(Leaving.HICCUP);
        assertThat(node.all(NodeEffect.Exit.class)).isEmpty();
        node.pass(OneNode.LEASE);

        assertThat(node.all(NodeEffect.Exit.class)).hasSize(1);
    }

    @Test
    void aMissingLeaseDoesNotCutShortTheStopOfAResourceThatNobodyWaitsFor() {
        node.story.configure(Story.primitive("cache", "exclusivity", "at-least-one"));
        node.running("cache");
        leaves();
        node.story.adopt(Story.fresh(Story.stop("n1", 1, "cache")));
        node.observeState();

        node.pass(Duration.ofMinutes(1));

        assertThat(node.all(NodeEffect.KillAction.class)).isEmpty();
        assertThat(node.isIn(LocalState.Intent.LEAVE)).isTrue();
    }
}
