package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;

/** A promotable clone that prefers n1 to n2 to n3, and is promoted on n1. */
class FreshestReplicaTest {

    private final Story story = Story.ofMembers(3);
    private int keys;

    private void running(String dataLoss) {
        configure("data-loss=" + dataLoss);
        positions(10, 10, 10);
        assertThat(promotions()).containsExactly("n1");
    }

    private void configure(String meta) {
        story.configure(Story.primitive("a")).crm("clone c a meta promotable=true isolation=kill " + meta);
        for (int node = 1; node <= 3; node++) {
            set("n" + node, "master-a", Integer.toString(100 / node));
        }
    }

    private void set(String node, String name, String value) {
        story.apply(new Command.SetAttributes("set" + keys++, n(node), new TreeMap<>(Map.of(name, value)),
                Story.NOON));
    }

    private void positions(int... ofNodes) {
        for (int i = 0; i < ofNodes.length; i++) {
            set("n" + (i + 1), "data-position-a", "0-1-" + ofNodes[i]);
        }
    }

    private List<String> promotions() {
        return Settling
                .settle(story,
                        run -> run.isProbe() ? 7 : run.isRecurring() && run.role() == Role.PROMOTED ? 8 : 0)
                .stream().filter(run -> run.task() == Work.Task.PROMOTE).map(run -> run.node().value())
                .toList();
    }

    private Reason obstacle() {
        return Scheduler.schedule(story.state(), Story.NOON).blocked().stream()
                .flatMap(blocked -> blocked.reasons().stream())
                .filter(reason -> reason.kind() == Reason.Kind.DATA_LOSS)
                .findFirst().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"allow", "ask", "refuse"})
    void anUpToDateNodeIsPromotedBeforeOneWithABetterScore(String dataLoss) {
        running(dataLoss);
        positions(20, 15, 20);
        story.apply(Story.lost("n1", 1));

        assertThat(promotions()).containsExactly("n3");
    }

    @Test
    void byDefaultAKnownLossNeedsConsent() {
        configure("");
        positions(10, 10, 10);
        promotions();
        positions(20, 15, 18);
        story.apply(Story.lost("n1", 1));
        assertThat(promotions()).isEmpty();

        var shown = obstacle().facts();
        set("n3", shown.getOrDefault("attribute", ""), shown.getOrDefault("value", ""));
        assertThat(promotions()).containsExactly("n3");
    }

    @Test
    void byDefaultAnAgentWithoutPositionsFailsOver() {
        configure("");
        assertThat(promotions()).containsExactly("n1");
        story.apply(Story.lost("n1", 1));

        assertThat(promotions()).containsExactly("n2");
    }

    @Test
    void thePlanSaysWhatIsAtRisk() {
        running("allow");
        positions(20, 15, 18);
        story.apply(Story.lost("n1", 1));

        assertThat(Scheduler.schedule(story.state(), Story.NOON).transition().actions())
                .extracting(action -> Explain.text(action.reason()))
                .contains("a promotion on n3 loses at least 2 transactions that n1 has (data-loss=allow)");
        assertThat(promotions()).containsExactly("n3");
    }

    @Test
    void aFresherNodeThatCannotBePromotedDoesNotBlockPromotion() {
        running("allow");
        positions(20, 15, 20);
        set("n3", "master-a", "");
        story.apply(Story.lost("n1", 1));

        assertThat(promotions()).containsExactly("n2");
    }

    @Test
    void aRefusalLastsWhileTheNodeWithTheDataReturns() {
        running("Refuse");
        positions(20, 15, 18);
        story.apply(Story.lost("n1", 1));
        assertThat(promotions()).isEmpty();

        story.apply(Story.joined("n1", 2, Story.TRAITS));
        set("n1", "master-a", "");
        assertThat(promotions()).isEmpty();

        set("n1", "master-a", "1");
        assertThat(promotions()).containsExactly("n1");
    }

    @Test
    void consentHoldsForTheLossThatWasShown() {
        running("ask");
        positions(20, 15, 18);
        story.apply(Story.lost("n1", 1));
        var shown = obstacle().facts();
        set("n3", shown.getOrDefault("attribute", ""), shown.getOrDefault("value", ""));

        positions(25);
        assertThat(promotions()).isEmpty();
        positions(20);
        assertThat(promotions()).containsExactly("n3");
    }

    @Test
    void aReplicaWithoutAPositionIsWaitedFor() {
        running("refuse");
        set("n3", "data-position-a", "");
        story.apply(Story.lost("n1", 1));

        assertThat(promotions()).isEmpty();
        assertThat(Explain.text(obstacle())).contains("n3 has not reported");
    }

    @Test
    void aMoveBeginsWhenItsTargetHasCaughtUp() {
        running("refuse");
        positions(20, 15, 25);
        var move = new Command.MoveResource("m", r("c"), n("n2"), Story.NOON.plusSeconds(60), Story.NOON);
        assertThat(Explain.moveObstacles(story.state(), Story.NOON, move)).isEmpty();
        story.apply(move);
        assertThat(promotions()).isEmpty();
        assertThat(story.activity("a", "n1")).isEqualTo(new Activity.Active(Role.PROMOTED));

        positions(25, 25);
        assertThat(promotions()).containsExactly("n2");
    }

    @Test
    void aRestartedInstanceIsNotPromotedOnItsOldScore() {
        running("allow");
        story.apply(new Command.RestartResource("again", r("c"), Story.NOON));

        assertThat(Scheduler.schedule(story.state(), Story.NOON).transition().actions())
                .map(action -> action.work() instanceof Work.Run run ? run.task().word() : "")
                .contains("demote", "stop", "start").doesNotContain("promote");
        assertThat(promotions()).containsExactly("n1");
    }

    @Test
    void aMoveThatStickinessForbidsNamesTheWayOut() {
        story.crm("rsc_defaults resource-stickiness=INFINITY");
        running("refuse");
        story.crm("primitive vip ocf:quorate:Dummy", "colocation with inf: vip c:Promoted");
        promotions();
        var move = new Command.MoveResource("m", r("c"), n("n2"), Story.NOON.plusSeconds(60), Story.NOON);

        assertThat(Explain.moveObstacles(story.state(), Story.NOON, move)).last().asString()
                .contains("resource-stickiness=INFINITY", "crm node standby");
    }
}
