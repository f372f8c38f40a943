package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.property;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** Stories in which an operator's command comes before the node has finished with an earlier event. */
class OvertakenOnNodeTest {

    private final OneNode node = OneNode.withGraces();
    private final Story story = node.story;

    @Test
    void aPausedResourceResumesAlthoughARefreshHasErasedTheReportThatGaveItBack() {
        node.running("db").pass(OneNode.LEASE);
        node.tell(new NodeEvent.Paused(r("db"), true));
        story.apply(lost("n1", 1));
        node.rejoin();
        story.adopt(fresh(probe("n1", 2, "db")));
        node.observeState();

        story.apply(node.commands().getFirst());
        story.apply(
                new Command.Forget("refresh", Command.What.REFRESH, List.of(r("db")), List.of(), Story.NOON));
        node.observeState();

        assertThat(node.stage("db")).isEqualTo(Stage.RESUMING);
    }

    @Test
    void aRestartDoesNotTakeALeaveBack() {
        node.running("db").tell(new NodeEvent.LeaveAsked());

        node.tell(new NodeEvent.RestartAsked());

        assertThat(node.isIn(Intent.LEAVE)).isTrue();
    }

    @Test
    void aStartThatOutlastsAMaintenanceEndsBeforeShorterTermsAreConfirmed() {
        story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();
        story.apply(story.edit(property("maintenance-mode", "true")));
        story.apply(story.edit(property("maintenance-mode", "false")));

        node.observeState();
        assertThat(node.all(NodeEffect.Examine.class)).isEmpty();

        node.ended(1, ExitCode.ERROR);
        story.apply(node.commands().getFirst());
        node.observeState();
        assertThat(node.all(NodeEffect.Examine.class)).extracting(NodeEffect.Examine::resources)
                .containsExactly(Set.of(r("db")));
    }
}
