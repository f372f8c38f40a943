package org.quorate.decision.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fence;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.promote;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.edit.Tickets;
import org.quorate.state.Command;
import org.quorate.state.Fencing;
import org.quorate.state.OpRecord;
import org.quorate.state.Story;
import org.quorate.state.ownership.Graces;
import org.quorate.state.work.Work;

/** Whom the DC fences, from where, and what may start meanwhile. */
class FencePlanTest {

    private static final String DATA = "primitive db ocf:quorate:Dummy meta isolation=fence";
    private static final String DEVICE = "primitive fencer stonith:fence_lab";

    private Story story = Story.ofMembers(3).crm(DEVICE);

    private FencePlan plan() {
        return FencePlan.of(Situation.of(story.state(), NOON));
    }

    private Takeover takeover(Work.Run claim) {
        var seen = Situation.of(story.state(), NOON);
        var situation = seen.condemning(plan().condemned(seen));
        return Takeover.of(situation, plan(), situation.resource(claim.resource()).orElseThrow(), claim);
    }

    private void loseForGood(String node) {
        story.apply(lost(node, story.node(node).incarnation().value()));
        story.apply(new Command.SilenceNoted(n(node), story.node(node).changedAt(), Graces.DEFAULT, NOON));
    }

    private FenceFeasibility.Possible attemptOn(String node) {
        return (FenceFeasibility.Possible) plan().feasibility(n(node)).orElseThrow();
    }

    @Test
    void aLostNodeIsUncleanInItsGraceAndAfterItOnlyIfNoGuardianEndsWhatItRan() {
        story.crm(DATA, "primitive web ocf:quorate:Dummy").started("n1", 1, "web").started("n2", 1, "db")
                .apply(lost("n1", 1));
        assertThat(Unclean.nodes(story.state(), NOON)).containsExactly(n("n1"));

        loseForGood("n1");
        loseForGood("n2");

        assertThat(Unclean.nodes(story.state(), NOON)).containsExactly(n("n2"));
        assertThat(plan().needs()).containsOnlyKeys(n("n2"));
    }

    @Test
    void aNodeWithAWatchdogIsFencedTooBecauseThatIsQuicker() {
        story.crm(DATA).apply(Story.joined("n1", 2, Story.WATCHED));
        story.started("n1", 2, "db");

        loseForGood("n1");

        assertThat(plan().needs()).containsOnlyKeys(n("n1"));
    }

    @Test
    void aLostNodeIsFencedForAPromotedInstanceThatWasRemoved() {
        story.crm("clone dbs db meta promotable=true globally-unique=true clone-max=3")
                .started("n1", 1, "db:1")
                .started("n2", 1, "db:2").ran(promote("n1", 1, "db:1"), 0);
        loseForGood("n1");
        loseForGood("n2");

        story.crm("clone dbs db meta promotable=true globally-unique=true clone-max=1");

        assertThat(plan().needs()).containsOnlyKeys(n("n1"));
    }

    @Test
    void anIdleNodeFencesAndOneThatLeavesOnlyLast() {
        story.started("n2", 1, "db").set("n1", "terminate", "true");
        assertThat(attemptOn("n1").by()).isEqualTo(n("n3"));

        story.apply(new Command.NodeLeaving(n("n3"), i(1), NOON));

        assertThat(attemptOn("n1").by()).isEqualTo(n("n2"));
    }

    @Test
    void aSeriesGivesEachDeviceItsAttemptsAndCountsOnlyItsOwnTarget() {
        story.crm("primitive other stonith:fence_lab", "property fencing-max-attempts=2")
                .set("n1", "terminate", "true");

        story.ran(fence("n1", 1, "n2"), 1).ran(fence("n3", 1, "n2"), 1).ran(fence("n1", 1, "n2"), 1);

        assertThat(attemptOn("n1").failed()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void onlyASuccessfulStartOfTheDeviceEndsAPause(int exit, boolean isPaused) {
        story.crm("property fencing-max-attempts=1").ran(fence("n1", 1, "n2"), 1).set("n1", "terminate",
                "true");

        ranASecondLater(start("n2", 1, "fencer"), exit);

        assertThat(plan().feasibility(n("n1")).orElseThrow() instanceof FenceFeasibility.Paused)
                .isEqualTo(isPaused);
    }

    @Test
    void aFailedStopDoesNotFenceANodeInMaintenance() {
        story.started("n1", 1, "db").ran(stop("n1", 1, "db"), 1);
        assertThat(plan().needs()).containsOnlyKeys(n("n1"));

        story.set("n1", "maintenance", "true");

        assertThat(plan().needs()).isEmpty();
    }

    @Test
    void ofTwoNodesOneIsFencedForAFailedStopOnlyIfTheOtherCanGoOnAlone() {
        story = Story.ofMembers(2).crm(DEVICE).started("n1", 1, "db").ran(stop("n1", 1, "db"), 1);
        assertThat(plan().spared()).containsOnlyKeys(n("n1"));
        story.apply(new Command.FormPair(Story.PAIR, NOON));
        assertThat(plan().needs()).containsOnlyKeys(n("n1"));
        story.apply(lost("n2", 1));
        assertThat(plan().spared()).containsOnlyKeys(n("n1"));
    }

    @ParameterizedTest
    @CsvSource({"dbs loss-policy=fence, '', n1 n2", "dbs:Promoted loss-policy=fence, '', n1",
            "dbs fencer loss-policy=fence, '', n1 n2", "dbs loss-policy=stop, '', ''",
            "dbs loss-policy=fence, primitive db ocf:quorate:Dummy meta is-managed=false, ''",
            "dbs loss-policy=fence, node n2 attributes maintenance=true, n1"})
    void aMissingTicketFencesTheManagedNodesThatHaveItsRole(String constraint, String more, String fenced) {
        story.crm("clone dbs db meta promotable=true").started("n1", 1, "db").started("n2", 1, "db")
                .ran(promote("n1", 1, "db"), 0);

        story.crm("rsc_ticket held site: " + constraint, more);

        assertThat(String.join(" ", plan().needs().keySet().stream().map(NodeName::value).toList()))
                .isEqualTo(fenced);
    }

    @Test
    void everyOtherMemberThatHasItMustReleaseItFirst() {
        List.of("n1", "n2", "n3").forEach(node -> story.ran(probe(node, 1, "db"), 0));

        assertThat(takeover(start("n3", 1, "db"))).isEqualTo(new Takeover.Allowed(
                List.of(new Takeover.Held(r("db"), n("n1")), new Takeover.Held(r("db"), n("n2"))),
                List.of()));
    }

    @Test
    void anotherInstanceOnTheSameNodeMustBeDemotedFirst() {
        story.crm("clone dbs db meta promotable=true globally-unique=true clone-max=2")
                .started("n1", 1, "db:0")
                .started("n1", 1, "db:1").ran(promote("n1", 1, "db:0"), 0);

        assertThat(takeover(promote("n1", 1, "db:1"))).asString().contains("Held[resource=db:0");
    }

    @Test
    void aLostOwnerThatIsBackDeniesNothing() {
        story.started("n1", 1, "db").apply(Story.joined("n1", 2, Story.TRAITS));

        assertThat(takeover(start("n2", 1, "db"))).isInstanceOf(Takeover.Allowed.class);
    }

    @Test
    void nothingIsPromotedWhileANodeWithAnotherInstanceIsBeingFenced() {
        story.crm("clone dbs db meta promotable=true").started("n1", 1, "db").started("n2", 1, "db")
                .set("n1", "terminate", "true");

        assertThat(takeover(promote("n2", 1, "db"))).asString().contains("Denied", "it is being fenced");
    }

    @Test
    void whatNeedsFencingWaitsForTheGraceOfItsNode() {
        story.crm(DATA + " grace=0").started("n1", 1, "db").apply(lost("n1", 1));

        assertThat(takeover(start("n2", 1, "db"))).asString().contains("Denied", "has a grace");
    }

    @Test
    void nothingIsTakenFromALostNodeInMaintenance() {
        story.started("n1", 1, "db").crm("node n1 attributes maintenance=true");

        loseForGood("n1");

        assertThat(takeover(start("n2", 1, "db"))).asString().contains("Denied", "is left alone there");
    }

    @Test
    void aGrantedTicketFencesNobody() {
        story.apply(story.edit(Tickets.set("site", Map.of("granted", "true"))));

        story.started("n1", 1, "db").crm("rsc_ticket held site: db loss-policy=fence");

        assertThat(plan().needs()).isEmpty();
    }

    @Test
    void aStartOfTheDeviceBeginsOneSeriesAlsoWhenTheHistoryIsFull() {
        story.crm("property fencing-max-attempts=2").set("n1", "terminate", "true");
        for (int attempt = 0; attempt < Fencing.HISTORY; attempt++) {
            story.ran(fence("n1", 1, "n2"), 1);
        }
        ranASecondLater(start("n2", 1, "fencer"), 0);

        ranASecondLater(fence("n1", 1, "n2"), 1);
        assertThat(plan().feasibility(n("n1"))).containsInstanceOf(FenceFeasibility.Possible.class);
        ranASecondLater(fence("n1", 1, "n2"), 1);
        assertThat(plan().feasibility(n("n1"))).containsInstanceOf(FenceFeasibility.Paused.class);
    }

    private void ranASecondLater(Work work, int exit) {
        story.adopt(fresh(work));
        var id = story.action(1).id();
        var at = NOON.plusSeconds(1);
        story.apply(new Command.ActionResult(id, work.runsOn(), i(1),
                new OpRecord(id, exit, OpRecord.Status.DONE, at, Duration.ZERO, "", ""), at));
    }
}
