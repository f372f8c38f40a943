package org.quorate.daemon.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentResult;
import org.quorate.agent.AgentRunner;
import org.quorate.agent.ExitCode;
import org.quorate.decision.Scheduler;
import org.quorate.node.LocalState;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;

/** n1 has db as stopped, and n2 runs it. */
class IdleLooksTest implements AgentRunner {

    private static final long TICKET = 7;

    private final Story story = Story.ofMembers(2);
    private final List<AgentCall> calls = new ArrayList<>();
    private final List<Long> cancelled = new ArrayList<>();
    private final List<Command> submitted = new ArrayList<>();
    private final IdleLooks looks = new IdleLooks(this, () -> TICKET, submitted::add);
    private long now;

    @Override
    public void run(long ticket, AgentCall call) {
        calls.add(call);
    }

    @Override
    public void cancel(long ticket) {
        cancelled.add(ticket);
    }

    @Override
    public void cancelQueuedClaims(Set<String> resources) {
        throw new UnsupportedOperationException();
    }

    @BeforeEach
    void runOnTheOtherNode() {
        story.adopt(Story.fresh(Story.probe("n1", 1, "db")), Story.fresh(Story.probe("n2", 1, "db")));
        story.apply(Story.result(story.action(1), 7));
        story.apply(Story.result(story.action(2), 0));
        pass(Duration.ZERO);
    }

    private void pass(Duration time) {
        now += time.toNanos();
        var self = new LocalState.Self(Story.n("n1"), "life", Story.TRAITS, Inheritance.NOTHING,
                LocalState.Pausing.POSSIBLE);
        var blank = LocalState.initial(self);
        looks.advance(new LocalState(self, new LocalState.Phase.In(Story.i(1), LocalState.Intent.STAY),
                story.state(), blank.clocks(), blank.actions(), blank.monitors(), blank.outbox(),
                blank.counters()), now);
    }

    private void answer(ExitCode code) {
        assertThat(looks.take(new AgentResult(TICKET, new AgentOutcome.Exited(code, "", ""), Duration.ZERO,
                Duration.ZERO))).isTrue();
        pass(Duration.ZERO);
    }

    @Test
    void aCopyThatWasStartedByHandIsProbedByTheCluster() {
        pass(IdleLooks.BETWEEN_ROUNDS);
        answer(ExitCode.OK);
        submitted.forEach(story::apply);

        assertThat(Scheduler.schedule(story.state(), Story.NOON).transition().actions())
                .extracting(Action::work).filteredOn(work -> work.runsOn().equals(Story.n("n1")))
                .singleElement().matches(work -> work instanceof Work.Run run && run.isProbe());
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_RUNNING", "ERROR", "NOT_INSTALLED"})
    void anyOtherAnswerTellsTheLogNothingAndIsAskedAgainInTheNextRound(ExitCode code) {
        pass(IdleLooks.BETWEEN_ROUNDS);
        answer(code);
        pass(IdleLooks.BETWEEN_LOOKS);
        assertThat(calls).hasSize(1);
        pass(IdleLooks.BETWEEN_ROUNDS);

        assertThat(calls).hasSize(2);
        assertThat(submitted).isEmpty();
    }

    @Test
    void whatTheClusterWorksOnIsNoStrangeCopyAndDoesNotWait() {
        pass(IdleLooks.BETWEEN_ROUNDS);
        story.adopt(Story.fresh(Story.probe("n1", 1, "db")));
        looks.giveWay();
        answer(ExitCode.OK);

        assertThat(cancelled).containsExactly(TICKET);
        assertThat(submitted).isEmpty();
    }

    @Test
    void maintenanceIsLeftAlone() {
        story.crm("property maintenance-mode=true");
        pass(IdleLooks.BETWEEN_ROUNDS);

        assertThat(calls).isEmpty();
    }
}
