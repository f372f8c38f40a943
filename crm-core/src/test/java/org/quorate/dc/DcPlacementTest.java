package org.quorate.dc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.start;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.ownership.FeatureLevel;

/** Tests when the DC hands leadership to a node without resources. */
class DcPlacementTest extends ControllerFixture {

    @Test
    void leavesABusyNodeOnceTheClusterIsIdle() {
        moveAwayFromTheServices();
    }

    private void moveAwayFromTheServices() {
        story.started("n1", 1, "db");
        applied();
        lead();
        settle();
        assertThat(transfers()).isEmpty();

        now = NOON.plus(Controller.SETTLING).minusMillis(1);
        tell(new DcEvent.Woken());
        assertThat(transfers()).isEmpty();

        now = NOON.plus(Controller.SETTLING);
        tell(new DcEvent.Woken());

        assertThat(transfers()).hasSize(1);
    }

    @Test
    void doesNotMoveAgainBeforeThePauseIsOver() {
        moveAwayFromTheServices();

        now = now.plus(Controller.TRANSFER_PAUSE).minusMillis(1);
        tell(new DcEvent.Woken());
        assertThat(transfers()).isEmpty();

        now = now.plusMillis(1);
        tell(new DcEvent.Woken());
        assertThat(transfers()).hasSize(1);
    }

    @Test
    void aDcThatHasSettledWaitsOnlyUntilTheClusterIsQuiet() {
        story.started("n1", 1, "db");

        assertThat(DcPlacement.due(DcState.initial(n("n1")).withCluster(story.state())))
                .isEqualTo(NOON.plus(Controller.QUIET));
    }

    @Test
    void staysWhileAnActionIsInFlight() {
        story.adopt(fresh(start("n1", 1, "db")));
        applied();
        lead();

        now = NOON.plus(Duration.ofMinutes(1));
        tell(new DcEvent.Woken());

        assertThat(transfers()).isEmpty();
    }

    @Test
    void prefersADataNodeToTheArbiter() {
        story.apply(new Command.NodeJoined(n("a1"), i(1), "life",
                new NodeStatus.Traits(NodeStatus.Kind.ARBITER, NodeStatus.Isolation.NONE,
                        FeatureLevel.NEWEST),
                NOON));
        story.started("n1", 1, "db");

        assertThat(DcPlacement.better(DcState.initial(n("n1")).withCluster(story.state()))).contains(n("n2"));
        story.apply(new Command.NodeLeaving(n("n2"), i(1), NOON));
        story.apply(Story.lost("n3", 1));
        assertThat(DcPlacement.better(DcState.initial(n("n1")).withCluster(story.state()))).contains(n("a1"));
        assertThat(DcPlacement
                .better(DcState.initial(n("n1")).withCluster(story.state()).barring(Set.of(n("a1")))))
                .isEmpty();
        assertThat(DcPlacement.better(DcState.initial(n("a1")).withCluster(story.state()))).isEmpty();
    }
}
