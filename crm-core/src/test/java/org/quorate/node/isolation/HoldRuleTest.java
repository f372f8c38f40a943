package org.quorate.node.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.promote;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.state.Guard;
import org.quorate.state.Story;

/** The terms and deadlines on which n1 holds {@code db}. */
class HoldRuleTest {

    private final Story story = Story.ofMembers(3);
    private final IsolationTimes times = new IsolationTimes(Configuration.EMPTY);

    private HoldTerms terms(ResourceId... found) {
        var own = story.node("n1");
        return new HoldRule(new HeldResources(story.state(), n("n1"), own.incarnation(), Set.of(found)),
                own.traits(), Set.of()).terms(r("db"));
    }

    @Test
    void anInstanceIsHeldAsPromotedFromTheAdoptionOfItsOwnPromotion() {
        story.crm("clone dbs db meta promotable=true").started("n1", 1, "db").started("n2", 1, "db")
                .ran(promote("n2", 1, "db"), 0);
        assertThat(terms(r("db"))).isEqualTo(HoldTerms.SHARED);

        story.ran(Story.demote("n2", 1, "db"), 0).adopt(fresh(promote("n1", 1, "db")));

        assertThat(terms().holding()).isEqualTo(Hold.Holding.PROMOTION);
        story.apply(Story.joined("n1", 2, Story.TRAITS));
        assertThat(terms(r("db")).holding()).as("found by the next incarnation")
                .isEqualTo(Hold.Holding.PROMOTION);
    }

    @Test
    void aStoppedInstanceIsNotHeldAsPromoted() {
        story.crm("clone dbs db meta promotable=true").ran(probe("n1", 1, "db"), 7);

        assertThat(terms()).isEqualTo(HoldTerms.SHARED);
    }

    @Test
    void whatWasFoundWithoutTermsOfItsOwnIsKept() {
        story.started("n2", 1, "db");

        assertThat(terms(r("db")).guard()).isEqualTo(Guard.KEEP);
    }

    @Test
    void aLiveMigrationHasNoGrace() {
        story.crm("primitive db ocf:quorate:Dummy meta grace=10s").started("n1", 1, "db").migrate("n1", "n2");

        assertThat(terms())
                .isEqualTo(new HoldTerms(Guard.STOP, Hold.Holding.START, times.strict(Hold.NEVER)));
    }

    @Test
    void aWatchdogResetsAfterTheGraceAndTheTimeToStop() {
        story.crm("primitive db ocf:quorate:Dummy meta isolation=fence grace=3s")
                .apply(Story.joined("n1", 2, Story.WATCHED));
        story.started("n1", 2, "db");

        var hold = Hold.taken(terms());

        assertThat(Duration.ofNanos(hold.killAt(0) - times.strict(Hold.NEVER).kill())).hasSeconds(3 + 5);
        assertThat(Duration.ofNanos(hold.resetAt(0))).hasSeconds(3 + 5 + 2);
    }

    @ParameterizedTest
    @CsvSource({"OWNERSHIP, '[web STOP, db DEMOTE]'", "EVERYTHING, '[web STOP, db DEMOTE, db STOP]'"})
    void aPromotionIsReleasedAfterWhatIsOrderedBehindIt(IsolationPlan.Extent extent, String calls) {
        story.crm("clone dbs db meta promotable=true", "primitive web ocf:quorate:Dummy",
                "order after Mandatory: dbs:promote web:start");
        var holds = new TreeMap<>(
                Map.of(r("db"), Hold.taken(HoldTerms.kept(Hold.Holding.PROMOTION)), r("web"),
                        Hold.taken(HoldTerms.kept(Hold.Holding.START))));

        var plan = IsolationPlan.of(story.state().configuration(), holds, extent,
                (id, task) -> Optional.of(new AgentCall(id.value(), new AgentName("ocf", "quorate", "Dummy"),
                        AgentAction.valueOf(task.name()), new TreeMap<>(), new TreeMap<>(), Story.TIMEOUT)));

        assertThat(plan.chains().getFirst()).map(call -> call.resource() + " " + call.action())
                .hasToString(calls);
    }

    @Test
    void whatNeedsFencingIsNotStoppedWhileALeaseIsHeld() {
        story.crm("primitive db ocf:quorate:Dummy meta isolation=fence").started("n1", 1, "db");
        var late = new HoldMachine.Moment(Duration.ofHours(1).toNanos(), 0, times, true, false);

        assertThat(HoldMachine.next(Hold.leftOver(terms(), 0), HoldMachine.Event.TIME_PASSED, late).effect())
                .isEqualTo(HoldMachine.Effect.NOTHING);
    }
}
