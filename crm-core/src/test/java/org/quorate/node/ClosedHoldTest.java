package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;

import org.junit.jupiter.api.Test;
import org.quorate.agent.AgentOutcome;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.state.Command;

/** The guardian has closed a resource, and the lease has returned before the daemon saw its end. */
class ClosedHoldTest {

    private static final NodeEvent CLOSED = new NodeEvent.Closed(r("db"));

    private final OneNode node = OneNode.member();

    @Test
    void whatCanBePausedIsResumedInTheSameIncarnation() {
        node.running("db").tell(CLOSED);
        assertThat(node.stage("db")).isEqualTo(Stage.PAUSING);

        node.tell(CLOSED, new NodeEvent.Paused(r("db"), true));

        assertThat(node.all(NodeEffect.Pause.class)).isEmpty();
        assertThat(node.all(NodeEffect.Resume.class)).hasSize(1);
        assertThat(node.isIn(LocalState.Intent.STAY)).isTrue();
    }

    @Test
    void aStartThatWasCutShortIsStoppedAndCountsAsNoFailure() {
        node.story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();

        node.tell(CLOSED, new NodeEvent.ActionEnded(node.story.action(1).id(),
                new AgentOutcome.CouldNotRun("closed"), OneNode.LEASE));

        assertThat(node.isolated()).isEqualTo("db");
        assertThat(node.commands()).noneMatch(Command.ActionResult.class::isInstance);
    }
}
