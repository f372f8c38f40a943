package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.property;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.ExitCode;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.state.Outcome;
import org.quorate.state.Story;

/** Stories in which an operator's command comes before the node has finished with an earlier event. */
class OvertakenOnNodeTest {

    private final OneNode node = OneNode.member();
    private final Story story = node.story;

    /** The node has not seen the state with that report yet. */
    private void pausedLostAndReported() {
        node.running("db").pass(OneNode.LEASE);
        node.tell(new NodeEvent.Paused(r("db"), true));
        story.apply(lost("n1", 1));
        node.rejoin();
        story.adopt(fresh(probe("n1", 2, "db")));
        node.observeState();
        story.apply(node.commands().getFirst());
    }

    @Test
    void aPausedResourceResumesAlthoughARefreshHasErasedTheReportThatGaveItBack() {
        pausedLostAndReported();

        story.refresh("db");
        node.observeState();

        assertThat(node.stage("db")).isEqualTo(Stage.RESUMING);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void whatAProbeHasReportedAsStoppedIsNotResumed(boolean isAgreedAndErased, boolean isFoundElsewhere) {
        node.running("db");
        story.refresh("db");
        story.adopt(fresh(probe("n1", 1, "db")));
        node.observeState();
        node.ended(1, ExitCode.NOT_RUNNING);
        var report = node.commands().getFirst();
        node.pass(OneNode.LEASE);
        node.tell(new NodeEvent.Paused(r("db"), true));
        if (isAgreedAndErased) {
            story.apply(report);
            story.refresh("db");
        }
        if (isFoundElsewhere) {
            story.ran(probe("n2", 1, "db"), 0);
        }
        node.observeState();

        node.renew();

        assertThat(node.all(NodeEffect.Resume.class)).isEmpty();
        assertThat(node.isolated()).isEqualTo("db");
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

    @Test
    void aPausedResourceIsReleasedIfItsMoveWaitsForAMonitor() {
        pausedLostAndReported();

        story.adopt(fresh(Story.monitor("n1", 2, "db")), fresh(Story.stop("n1", 2, "db"), 1),
                fresh(start("n2", 1, "db"), 2));
        node.observeState();

        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void whatAProbeFoundStoppedIsTakenOverAlthoughARefreshHasErasedThat() {
        story.configure(Story.primitive("db", "grace", "30s"));
        node.running("db");
        story.apply(lost("n1", 1));
        node.rejoin();
        story.adopt(fresh(probe("n1", 2, "db")));
        node.observeState();
        node.ended(1, ExitCode.NOT_RUNNING);
        story.apply(node.commands().getFirst());
        story.started("n2", 1, "db").apply(lost("n2", 1));
        story.apply(Story.joined("n2", 2, Story.TRAITS));
        assertThat(story.adopt(fresh(start("n1", 2, "db")))).isInstanceOf(Outcome.Accepted.class);

        story.refresh("db");
        node.observeState();

        assertThat(node.all(NodeEffect.Ask.class)).hasSize(1);
    }

    @Test
    void aLeaveAfterAnAnnouncedRestartMakesTheNodeAPlainMemberFirst() {
        node.running("db").tell(new NodeEvent.RestartAsked());
        story.apply(node.commands().getFirst());

        node.tell(new NodeEvent.LeaveAsked(), new NodeEvent.Applied(story.state()));

        assertThat(node.local.phase()).isInstanceOfSatisfying(LocalState.Phase.Joining.class,
                joining -> assertThat(joining.intent()).isEqualTo(Intent.LEAVE));
    }

    @Test
    void aRestartWaitsForTheStopOfALostIncarnation() {
        story.configure(Story.primitive("db", "grace", "30s"));
        node.running("db");
        story.adopt(fresh(Story.stop("n1", 1, "db")));
        node.observeState();
        node.tell(new NodeEvent.RestartAsked());

        assertThat(node.tell(new NodeEvent.DeclaredLost(Story.i(1))))
                .doesNotContain(NodeEffect.Exit.FOR_RESTART);
        assertThat(node.ended(1, ExitCode.OK)).contains(NodeEffect.Exit.FOR_RESTART);
    }

    /** Somebody may have restarted it by hand, so that the guardian would not find it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatFailedInMaintenanceIsExaminedAfterwards(boolean isRefreshed) {
        node.running("db");
        story.adopt(fresh(Story.monitor("n1", 1, "db")));
        story.apply(story.edit(property("maintenance-mode", "true")));
        story.ended(1, ExitCode.ERROR.number());
        if (isRefreshed) {
            story.refresh("db");
        }

        story.apply(story.edit(property("maintenance-mode", "false")));
        node.observeState();

        assertThat(node.all(NodeEffect.Examine.class)).extracting(NodeEffect.Examine::resources)
                .containsExactly(Set.of(r("db")));
    }

    @Test
    void aRestartWaitsForAnActionThatRunsWithoutAMajority() {
        var alone = OneNode.startingWithoutAMajority();

        assertThat(alone.tell(new NodeEvent.RestartAsked())).doesNotContain(NodeEffect.Exit.FOR_RESTART);
    }
}
