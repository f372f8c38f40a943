package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.monitor;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.promote;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.ExitCode;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.ClusterState;
import org.quorate.state.Story;

/** What else a node ends, keeps and says when it pauses a resource or gives it up. */
class GivingUpTest {

    private OneNode node = OneNode.member();

    private String said() {
        return node.all(NodeEffect.Say.class).toString();
    }

    private void pause() {
        node.pass(OneNode.LEASE);
        node.tell(new NodeEvent.Paused(r("db"), true));
    }

    private void comeBack() {
        node.tell(new NodeEvent.DeclaredLost(i(1)));
        node.commit();
        node.renew();
    }

    @Test
    void aPauseEndsARunningProbeWhichWouldFindTheAddressGone() {
        node.running("db").given(fresh(probe("n1", 1, "db")));
        assertThat(said()).contains("monitor_0 resource=db");

        assertThat(node.pass(OneNode.LEASE)).containsSubsequence(
                new NodeEffect.KillAction(node.story.action(1).id()),
                new NodeEffect.Pause(r("db")));
        assertThat(said()).contains("pausing resources=[db]");
        node.renew();
        assertThat(node.begun()).isEmpty();
        node.tell(new NodeEvent.Paused(r("db"), true));
        assertThat(said()).contains("resuming resources=[db]");
    }

    @Test
    void aMachineThatCannotPauseStops() {
        node = OneNode.on(Story.TRAITS, LocalState.Pausing.IMPOSSIBLE).running("db");
        node.isolated("db");
        assertThat(said()).doesNotContain("isolated");

        node.pass(OneNode.LEASE);

        assertThat(node.isolated()).isEqualTo("db");
        assertThat(said()).contains("isolating resources=[db]");
        node.isolated("db");
        assertThat(said()).contains("isolated resource=db");
        assertThat(node.commands()).as("it has nothing to ask for, so it holds off").isEmpty();
    }

    @Test
    void theEndOfAnIncarnationEndsItsMonitorsAndQuestions() {
        node.story.crm("primitive web ocf:quorate:Dummy").started("n2", 1, "web").apply(lost("n2", 1));
        node.running("db").given(fresh(monitor("n1", 1, "db")), fresh(start("n1", 1, "web")));

        assertThat(node.tell(new NodeEvent.DeclaredLost(i(1))))
                .hasAtLeastOneElementOfType(NodeEffect.CancelMonitor.class)
                .hasAtLeastOneElementOfType(NodeEffect.Withdraw.class);
        assertThat(said()).contains("rejoining resources=[db]");
    }

    @Test
    void aShutdownWithoutALeaseEndsTheMonitorsToo() {
        node.story.crm("primitive db ocf:quorate:Dummy meta grace=10s");
        node.running("db").given(fresh(monitor("n1", 1, "db"))).pass(OneNode.LEASE);

        assertThat(node.tell(new NodeEvent.LeaveAsked()))
                .hasAtLeastOneElementOfType(NodeEffect.CancelMonitor.class);
        assertThat(said()).contains("isolating resources=[db]");
    }

    @Test
    void whatIsHeldOverIsStoppedWithTheParametersOfItsStart() {
        node.story.crm("primitive db ocf:quorate:Dummy params state=old meta on-lease-loss=stop");
        node.running("db").story
                .crm("primitive db ocf:quorate:Dummy params state=new meta on-lease-loss=stop");
        node.observeState();

        node.pass(OneNode.LEASE);

        assertThat(node.all(NodeEffect.Isolate.class)).singleElement().asString().contains("state=old");
    }

    @Test
    void theLastRenewalOfAnIncarnationStillCounts() {
        node.running("db").now += OneNode.LEASE.toNanos() / 2;
        long end = node.now + OneNode.LEASE.toNanos();
        long renewed = node.now + OneNode.GUARDED;
        node.now = end;

        node.tell(new NodeEvent.LeaseHeld(i(1), end), new NodeEvent.DeclaredLost(i(1)));

        assertThat(node.guard("db")).isEqualTo(renewed);
    }

    @Test
    void aPausedResourceThatIsHeldOverCanBeStopped() {
        node.running("db");
        pause();
        comeBack();

        assertThat(node.given(fresh(stop("n1", 2, "db"))).begun()).isEqualTo("stop db");
    }

    @ParameterizedTest
    @CsvSource({"db, true", "web, false"})
    void aStopOfWhatIsHeldOverEndsTheIncarnationOnlyIfAProbeMayReportItRunning(String probed, boolean ends) {
        node.story.crm("primitive db ocf:quorate:Dummy meta on-lease-loss=stop grace=1s",
                "primitive web ocf:quorate:Dummy");
        node.running("db");
        comeBack();
        node.given(fresh(probe("n1", 2, probed)));

        node.live(Duration.ofSeconds(1));

        assertThat(node.stage("db")).isEqualTo(Hold.Stage.RELEASING);
        assertThat(node.local.phase() instanceof LocalState.Phase.Joining).isEqualTo(ends);
    }

    @Test
    void aStopOfWhatAProbeHasReportedEndsTheIncarnation() {
        node.story.crm("primitive db ocf:quorate:Dummy meta on-lease-loss=stop grace=1s");
        node.running("db");
        comeBack();
        node.given(fresh(probe("n1", 2, "db"))).ended(1, ExitCode.OK);

        node.live(Duration.ofSeconds(1));

        assertThat(node.local.phase()).isInstanceOf(LocalState.Phase.Joining.class);
    }

    @Test
    void aStartThatRunsOnIsEndedWithItsHoldAfterAnotherHoldHasChanged() {
        node.story.crm("primitive web ocf:quorate:Dummy meta grace=1s");
        node.running("db").given(fresh(start("n1", 1, "web"))).tell(new NodeEvent.DeclaredLost(i(1)));
        pause();

        assertThat(node.pass(Duration.ofSeconds(1)))
                .contains(new NodeEffect.KillAction(node.story.action(1).id()));
    }

    @ParameterizedTest
    @CsvSource({"on-lease-loss=stop, true", "isolation=fence, false"})
    void aDaemonThatKnowsNoAgentYetKillsOnlyWhatHasADeadline(String meta, boolean kills) {
        node.story.crm("primitive db ocf:quorate:Dummy meta " + meta);
        var orders = node.running("db").orders();
        assertThat(orders.base() != GuardOrders.NO_BASE).isEqualTo(kills);
        node.local = LocalState.initial(new LocalState.Self(n("n1"), "life-n1-2", Story.TRAITS,
                new Inheritance(orders, Set.of()), LocalState.Pausing.POSSIBLE));
        node.pass(Duration.ZERO);

        assertThat(node.pass(Duration.ofHours(1)).contains(new NodeEffect.Kill(r("db")))).isEqualTo(kills);
    }

    @Test
    void aDaemonThatHasExitedLeavesEverythingToTheNext() {
        node.running("db").tell(new NodeEvent.RestartAsked());
        node.commit();
        assertThat(node.local.phase()).isInstanceOf(LocalState.Phase.Away.class);

        assertThat(node.tell(new NodeEvent.Closed(r("db")))).noneMatch(NodeEffect.Pause.class::isInstance);
    }

    @Test
    void aPauseHoldsBackNoStopOfAnotherResource() {
        node.story.crm("primitive web ocf:quorate:Dummy meta grace=10s");
        node.running("web").running("db").pass(OneNode.LEASE);
        node.renew();

        assertThat(node.given(fresh(stop("n1", 1, "web"))).begun()).isEqualTo("stop web");
    }

    @Test
    void aDemotionWaitsForThePromotionThatRuns() {
        node.story.crm("clone dbs db meta promotable=true");
        node.running("db").given(fresh(promote("n1", 1, "db"))).examined();

        assertThat(node.given(carried(node.story.action(1)), fresh(Story.demote("n1", 1, "db"))).begun())
                .isEmpty();
        node.ended(1, ExitCode.OK);
        assertThat(node.begun()).isEqualTo("demote db");
    }

    @Test
    void aProbeAsksNoVoterUnlessAMigrationMayArrive() {
        node.story.started("n2", 1, "db").apply(lost("n2", 1));

        assertThat(node.given(fresh(probe("n1", 1, "db"))).begun()).isEqualTo("monitor db");
    }

    @Test
    void aMaintenanceDoesNotPutOffTheDeadlineOfWhatWasGivenAway() {
        node.story.crm("primitive db ocf:quorate:Dummy meta grace=1s");
        node.running("db");
        comeBack();
        node.story.adopt(fresh(start("n2", 1, "db")));
        node.story.crm("property maintenance-mode=true");
        node.observeState();

        assertThat(node.pass(Duration.ofSeconds(1))).contains(new NodeEffect.Pause(r("db")));
    }

    @Test
    void whatMigratesHereBeforeTheFirstLeaseHasADeadline() {
        node = OneNode.outside(new Story());
        node.observeState();
        node.commit();
        node.story.apply(Story.joined("n2", 1));
        node.story.configure(Story.primitive("db")).started("n2", 1, "db").migrate("n2", "n1");

        node.observeState();

        assertThat(node.guard("db")).isLessThan(node.now + OneNode.GUARDED);
    }

    @Test
    void withoutItsDefinitionAStartFailsAndWhatIsPausedIsKilled() {
        node.story.adopt(fresh(start("n1", 1, "db")));
        node.tell(new NodeEvent.Applied(node.story.state().withCib(ClusterState.EMPTY.cib())));
        assertThat(node.commands()).asString().contains("cannot be given to an agent");

        node = OneNode.member().running("db");
        pause();
        node.tell(new NodeEvent.Applied(node.story.state().withCib(ClusterState.EMPTY.cib())));
        assertThat(node.renew()).contains(new NodeEffect.Kill(r("db")));
    }
}
