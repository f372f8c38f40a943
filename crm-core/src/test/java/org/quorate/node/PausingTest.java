package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.r;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.ExitCode;
import org.quorate.node.isolation.Hold;
import org.quorate.state.Guard;
import org.quorate.state.Story;

/** What a node must not pause, because a resume starts an address without asking anybody. */
class PausingTest {

    private final OneNode node = OneNode.member().running("db");
    private final Story story = node.story;

    private void isStoppedWhenTheLeaseEnds() {
        node.observeState();
        node.pass(OneNode.LEASE);
        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void whatHasFailedIsStopped() {
        story.adopt(fresh(Story.monitor("n1", 1, "db")));
        story.ended(1, 1);

        isStoppedWhenTheLeaseEnds();
    }

    @Test
    void whatHasFailedToStopIsStopped() {
        story.adopt(fresh(Story.stop("n1", 1, "db")));
        story.ended(1, 1);

        isStoppedWhenTheLeaseEnds();
    }

    /** A next daemon would know nothing of the failure, and report a paused resource as running. */
    @ParameterizedTest
    @CsvSource({"ERROR, STOP", "OK, PAUSE"})
    void whatHasFailedToStartIsStoppedAlsoBeforeTheLogKnows(ExitCode exit, Guard guard) {
        story.configure(Story.primitive("web")).adopt(fresh(Story.start("n1", 1, "web")));
        node.observeState();

        node.ended(1, exit);

        assertThat(node.orders().holds()).extractingByKey(r("web")).extracting(Hold::guard).isEqualTo(guard);
    }

    @Test
    void whatAwaitsItsStopIsStopped() {
        story.adopt(fresh(Story.probe("n2", 1, "db")), fresh(Story.stop("n1", 1, "db"), 1));

        isStoppedWhenTheLeaseEnds();
    }

    @Test
    void whatAnotherNodeHasTooIsStopped() {
        story.adopt(fresh(Story.probe("n2", 1, "db")));
        story.ended(1, 0);

        isStoppedWhenTheLeaseEnds();
    }

    @Test
    void nothingStartsUntilWhatWasPausedRunsAgain() {
        node.pass(OneNode.LEASE);
        story.configure(Story.primitive("web")).adopt(fresh(Story.start("n1", 1, "web")));
        node.observeState();

        assertThat(node.renew()).noneMatch(NodeEffect.RunAction.class::isInstance);
        node.tell(new NodeEvent.Paused(r("db"), true));
        assertThat(node.begun()).isEmpty();
        node.tell(new NodeEvent.Resumed(r("db"), true));
        assertThat(node.begun()).isEqualTo("start web");
    }
}
