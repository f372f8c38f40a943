package org.quorate.dc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.start;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.dc.DcEvent.Answer;
import org.quorate.decision.Scheduler;
import org.quorate.membership.Leadership;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** Tests which commands the DC proposes, and when. */
class ControllerTest extends ControllerFixture {

    @Test
    void proposesNothingUnlessItIsDc() {
        applied();
        assertThat(effects).isEmpty();

        tell(new DcEvent.NodeSilent(n("n2"), i(1), Duration.ofSeconds(1), "silent"));
        assertThat(effects).isEmpty();

        tell(new DcEvent.LeadershipChanged(new Leadership.Follows(n("n2"), 1)));
        tell(new DcEvent.Woken());
        assertThat(effects).isEmpty();
    }

    @Test
    void proposesATransitionOncePerState() {
        applied();

        lead();
        assertThat(proposal().command()).isInstanceOf(Command.AdoptTransition.class);

        applied();
        tell(new DcEvent.Woken());
        assertThat(proposals()).isEmpty();
    }

    @Test
    void anAdoptedTransitionIsNotProposedAgain() {
        applied();
        lead();
        var open = proposal();

        story.apply(open.command());
        applied();
        ended(open, Answer.TOOK_EFFECT);

        assertThat(proposals()).isEmpty();
    }

    @Test
    void decidesAgainWhenTheTransitionIsComplete() {
        applied();
        lead();

        settle();

        assertThat(story.resource("db").owners()).hasSize(1);
        assertThat(story.state().progress().transition().id()).isEqualTo(2);
    }

    @Test
    void decidesAgainWhenAnAttributeChanges() {
        applied();
        lead();
        settle();
        var active = story.resource("db").owners().getFirst().node();

        story.apply(new Command.SetAttributes("k", active, i(1), new TreeMap<>(Map.of("standby", "on")),
                Duration.ZERO, now));
        applied();

        assertThat(proposal().command()).isInstanceOfSatisfying(Command.AdoptTransition.class,
                adopt -> assertThat(adopt.transition().actions()).isNotEmpty());
    }

    @Test
    void appliesADampenedAttributeAfterItsDelay() {
        applied();
        lead();
        settle();
        var active = story.resource("db").owners().getFirst().node();

        story.apply(new Command.SetAttributes("k", active, i(1), new TreeMap<>(Map.of("standby", "on")),
                Duration.ofSeconds(5), now));
        applied();

        assertThat(proposals()).isEmpty();
        now = now.plusSeconds(4);
        tell(new DcEvent.Woken());
        assertThat(proposals()).isEmpty();
        now = now.plusSeconds(1);
        tell(new DcEvent.Woken());
        assertThat(proposals()).hasSize(1);
    }

    @Test
    void triesAgainAfterAPauseWhenNothingElseHappened() {
        applied();
        lead();

        ended(proposal(), Answer.CAME_TO_NOTHING);
        assertThat(proposals()).isEmpty();
        assertThat(wakes()).containsExactly(NOON.plus(Controller.RETRY));

        now = NOON.plus(Controller.RETRY);
        tell(new DcEvent.Woken());
        assertThat(proposals()).hasSize(1);
    }

    @Test
    void aRefusedLogEntryTriggersNoDecision() {
        applied();
        lead();
        var open = proposal();
        story.apply(new Command.NodeLost(n("n9"), i(1), "nobody", NOON));
        applied();

        ended(open, Answer.CAME_TO_NOTHING);
        applied();

        assertThat(proposals()).isEmpty();
    }

    @Test
    void retriesAtOnceIfTheStateHasChanged() {
        applied();
        lead();
        var open = proposal();
        story.apply(joined("n4", 1));

        applied();
        assertThat(proposals()).isEmpty();
        ended(open, Answer.CAME_TO_NOTHING);

        assertThat(proposal().command()).isInstanceOfSatisfying(Command.AdoptTransition.class,
                adopt -> assertThat(adopt.transition().basedOn()).isEqualTo(story.state().position()
                        .index()));
    }

    @Test
    void decidesAgainIfTheStateChangedDuringAProposal() {
        applied();
        lead();
        var open = proposal();
        story.apply(open.command());
        story.apply(joined("n4", 1));
        applied();

        ended(open, Answer.TOOK_EFFECT);

        assertThat(proposals()).hasSize(1);
    }

    @Test
    void plansNothingWithoutGracesAndRaisesTheLevelWhenTheLastNodeHasArrived() {
        var old = Story.ofEarlier(1, 2);
        old.apply(Story.joined("n1", 2));
        tell(new DcEvent.Applied(old.state()));
        lead();
        assertThat(proposals()).isEmpty();

        old.apply(Story.joined("n2", 2));
        tell(new DcEvent.Applied(old.state()));

        assertThat(proposal().command()).isInstanceOf(Command.RaiseLevel.class);
    }

    @Test
    void ignoresAnAnswerFromAnEarlierTerm() {
        applied();
        lead();
        var earlier = proposal();
        tell(new DcEvent.LeadershipChanged(new Leadership.NoLeader()));
        lead();
        assertThat(proposals()).hasSize(1);

        ended(earlier, Answer.CAME_TO_NOTHING);

        assertThat(effects).isEmpty();
    }

    @Test
    void declaresLostOncePerReportAndMembersOnly() {
        applied();
        lead();

        tell(new DcEvent.NodeSilent(n("n2"), i(1), Duration.ofSeconds(1), "silent"));
        assertThat(proposal().command()).isEqualTo(new Command.NodeLost(n("n2"), i(1), "silent", NOON));
        story.apply(proposal().command());
        applied();

        tell(new DcEvent.NodeSilent(n("n2"), i(1), Duration.ofSeconds(1), "silent"));
        assertThat(proposals()).isEmpty();
        tell(new DcEvent.NodeSilent(n("n3"), i(2), Duration.ofSeconds(1), "silent"));
        assertThat(proposals()).isEmpty();
        tell(new DcEvent.NodeSilent(n("n8"), i(1), Duration.ofSeconds(1), "silent"));
        assertThat(proposals()).isEmpty();
    }

    @Test
    void declaresARestartingNodeLostOnlyAfterItsWindow() {
        story.apply(new Command.NodeRestarting(n("n2"), i(1), Command.NodeRestarting.WINDOW, NOON));
        applied();
        lead();

        // The DC's wall clock is an hour ahead of that node's.
        now = NOON.plusSeconds(3600);
        tell(new DcEvent.NodeSilent(n("n2"), i(1), Duration.ofSeconds(1), "silent"));
        assertThat(proposals()).noneMatch(proposal -> proposal.command() instanceof Command.NodeLost);

        tell(new DcEvent.NodeSilent(n("n2"), i(1), Command.NodeRestarting.WINDOW, "silent"));
        assertThat(proposals()).anyMatch(proposal -> proposal.command() instanceof Command.NodeLost);
    }

    @Test
    void wakesWhenTimeAloneChangesTheDecision() {
        story = Story.ofMembers(1).configure(
                Story.primitive("db", "failure-timeout", "30s", "migration-threshold", "1"));
        story.adopt(fresh(start("n1", 1, "db")));
        story.ended(1, 1);
        applied();
        lead();

        assertThat(proposals()).hasSize(1);
        assertThat(wakes()).allSatisfy(wake -> assertThat(wake).isAfterOrEqualTo(now.plus(Controller.RETRY)))
                .contains(NOON.plusSeconds(30));
    }

    @Test
    void aWakeUpThatComesJustTooEarlyAsksForNoOtherAtOnce() {
        story = Story.ofMembers(1).configure(Story.primitive("db", "failure-timeout", "30s"));
        story.adopt(fresh(start("n1", 1, "db")));
        story.ended(1, 1);
        applied();
        now = NOON.plusSeconds(30).minusNanos(1);

        lead();

        assertThat(wakes()).containsExactly(now.plus(Controller.RETRY));
    }

    @Test
    void pausesAfterALongDecisionUnlessTheStateChanges() {
        applied();
        lead();
        ended(proposal(), Answer.CAME_TO_NOTHING);

        var paced = Controller.paced(new Controller.Step(dc, effects), Duration.ofSeconds(2), now);
        dc = paced.state();
        assertThat(paced.effects()).containsExactly(new DcEffect.WakeAt(NOON.plusSeconds(4)));
        now = NOON.plusSeconds(1);
        tell(new DcEvent.Woken());
        assertThat(proposals()).isEmpty();

        story.configure(Story.primitive("db"));
        applied();
        assertThat(proposals()).hasSize(1);
    }

    @Test
    void anExpiredFailureNoLongerBansTheResource() {
        var alone = Story.ofMembers(1).configure(
                Story.primitive("db", "failure-timeout", "30s", "migration-threshold", "1"));
        alone.adopt(fresh(start("n1", 1, "db")));
        alone.ended(1, 1);
        alone.adopt(fresh(Story.stop("n1", 1, "db")));
        alone.ended(1, 0);

        assertThat(Scheduler.schedule(alone.state(), NOON.plusSeconds(29)).transition().actions()).isEmpty();
        assertThat(Scheduler.schedule(alone.state(), NOON.plusSeconds(31)).transition().actions())
                .isNotEmpty();
    }
}
