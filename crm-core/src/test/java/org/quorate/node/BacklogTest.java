package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.Resource;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Work;

/** A node with many actions takes short steps, and few. */
class BacklogTest {

    private static final int MANY = Gathering.BACKLOG + ActionStarter.MOST_PER_STEP;

    private final OneNode node = OneNode.member();
    private final NodeEvent renewal = new NodeEvent.LeaseHeld(node.local.mine(), Long.MAX_VALUE);
    private Gathering gathering = Gathering.NONE;

    private void adopt(int count, Function<String, Work> work) {
        var names = IntStream.range(0, count).mapToObj(number -> "p" + number).toList();
        node.story.configure(names.stream().map(Story::primitive).toArray(Resource[]::new));
        node.story.adopt(names.stream().map(work).map(Story::fresh).toArray(Story.Draft[]::new));
        node.observeState();
    }

    private void begin(int count, Function<String, Work> work) {
        adopt(count, work);
        for (int begun = ActionStarter.MOST_PER_STEP; begun < count; begun += ActionStarter.MOST_PER_STEP) {
            node.pass(WakeUps.BETWEEN_STEPS);
        }
    }

    private void start(int count) {
        begin(count, name -> Story.start("n1", 1, name));
    }

    private NodeEvent result(int number, ExitCode exit) {
        return new NodeEvent.ActionEnded(node.story.action(number).id(),
                new AgentOutcome.Exited(exit, "", ""), Duration.ZERO);
    }

    private NodeEvent newestState() {
        return new NodeEvent.Applied(node.story.state());
    }

    private List<NodeEvent> dueAfter(NodeEvent... events) {
        var split = gathering.with(List.of(events), node.local, node.now);
        gathering = split.waiting();
        return split.due();
    }

    private void assertWaitsOnlyForTheNextRenewal(NodeEvent event) {
        assertThat(dueAfter(event)).isEmpty();
        assertThat(gathering.untilBootNanos()).isEqualTo(node.now + Gathering.SHORT.toNanos());
        assertThat(dueAfter(renewal)).containsExactly(event, renewal);
    }

    @Test
    void aStepLeavesFurtherStartsToTheNextOne() {
        adopt(ActionStarter.MOST_PER_STEP + 10, name -> Story.start("n1", 1, name));
        assertThat(node.all(NodeEffect.RunAction.class)).hasSize(ActionStarter.MOST_PER_STEP);
        assertThat(node.effects).contains(new NodeEffect.WakeAt(node.now + WakeUps.BETWEEN_STEPS.toNanos()));

        node.pass(WakeUps.BETWEEN_STEPS);
        assertThat(node.all(NodeEffect.RunAction.class)).hasSize(10);
    }

    @Test
    void theResultsOfAStepAreOneCommit() {
        start(MANY);
        node.tell(result(1, ExitCode.OK), result(2, ExitCode.OK), result(3, ExitCode.OK));

        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.ActionResults.class,
                together -> assertThat(together.results()).hasSize(3));
    }

    @Test
    void nothingWaitsWithoutABacklog() {
        start(Gathering.BACKLOG - 1);

        assertThat(dueAfter(result(1, ExitCode.OK))).hasSize(1);
    }

    @Test
    void aRenewalOvertakesExpectedResultsAndLaterOnesDoNotProlongTheWait() {
        start(MANY);
        assertThat(dueAfter(result(1, ExitCode.OK), renewal)).containsExactly(renewal);
        node.now += Gathering.LONG.toNanos() - 1;
        assertThat(dueAfter(result(2, ExitCode.OK))).isEmpty();

        node.now++;
        assertThat(dueAfter()).containsExactly(result(1, ExitCode.OK), result(2, ExitCode.OK));
        assertThat(gathering).isEqualTo(Gathering.NONE);
    }

    @Test
    void resultsAreDueBeforeTheExecutorRunsOutOfWork() {
        start(MANY);
        for (int number = 1; number < Gathering.BACKLOG; number++) {
            assertThat(dueAfter(result(number, ExitCode.OK))).isEmpty();
        }

        assertThat(dueAfter(result(Gathering.BACKLOG, ExitCode.OK))).hasSize(Gathering.BACKLOG);
    }

    @Test
    void theEndOfTheLeaseIsDueAtOnceWithTheNewestState() {
        start(MANY);
        assertThat(dueAfter(newestState())).isEmpty();
        node.story.ended(1, 0);
        assertThat(dueAfter(newestState(), renewal)).containsExactly(renewal);
        var end = new NodeEvent.LeaseEnded(node.local.mine(), "no majority");

        assertThat(dueAfter(end)).containsExactly(newestState(), end);
    }

    @Test
    void aFailureIsNotOvertaken() {
        start(MANY);

        assertWaitsOnlyForTheNextRenewal(result(1, ExitCode.ERROR));
    }

    @Test
    void aNewConfigurationIsNotOvertaken() {
        start(MANY);
        node.story.configure(Story.primitive("another"));

        assertWaitsOnlyForTheNextRenewal(newestState());
    }

    @Test
    void nothingIsOvertakenWhileResourcesStop() {
        begin(MANY, name -> Story.stop("n1", 1, name));

        assertWaitsOnlyForTheNextRenewal(result(1, ExitCode.OK));
    }
}
