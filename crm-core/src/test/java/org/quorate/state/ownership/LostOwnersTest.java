package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.Owner;
import org.quorate.membership.Standing;
import org.quorate.model.DataPosition;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.RuleChange;
import org.quorate.state.Story;
import org.quorate.state.Wait;

/** What a lost node keeps, and what the voters are told of it. */
class LostOwnersTest {

    private final Story story = Story.ofMembers(3);

    @Test
    void aClaimElsewhereForfeitsTheResourceEvenIfItNeverStartsThere() {
        story.started("n1", 1, "db").apply(lost("n1", 1));
        assertThat(Graces.mayGiveBack(story.state(), r("db"), n("n1"))).isTrue();
        assertThat(Graces.mayGiveBack(story.state(), r("db"), n("n2"))).isFalse();

        story.ran(start("n2", 1, "db"), 1).ran(stop("n2", 1, "db"), 0);

        assertThat(story.owners("db")).isEqualTo("n1#1(lost)");
        assertThat(Graces.mayGiveBack(story.state(), r("db"), n("n1"))).isFalse();
    }

    private void isFoundAfterItWasGivenAway() {
        story.started("n1", 1, "db").apply(lost("n1", 1));
        story.ran(start("n2", 1, "db"), 1).ran(stop("n2", 1, "db"), 0);
        story.apply(Story.joined("n1", 2, Story.TRAITS));
        story.ran(probe("n1", 2, "db"), 0);
    }

    @Test
    void whatWasForfeitedStaysSoOnlyUntilItsRestart() {
        isFoundAfterItWasGivenAway();
        story.adopt(Story.fresh(stop("n1", 2, "db")), Story.fresh(start("n1", 2, "db"), 1));
        assertThat(Graces.mayGiveBack(story.state(), r("db"), n("n1"))).isFalse();

        story.ended(1, 0);

        assertThat(Graces.mayGiveBack(story.state(), r("db"), n("n1"))).isTrue();
    }

    @Test
    void anAtLeastOneResourceThatIsFoundAgainOutlastsTheNextLoss() {
        story.crm("primitive db ocf:quorate:Dummy meta exclusivity=at-least-one");
        isFoundAfterItWasGivenAway();

        story.apply(lost("n1", 2));

        assertThat(Graces.mayGiveBack(story.state(), r("db"), n("n1"))).isTrue();
    }

    @Test
    void aNodeIsFencedAfterTheLongestOfItsOwnGraces() {
        story.crm("primitive db ocf:quorate:Dummy meta grace=30s").started("n1", 1, "db");

        assertThat(Graces.longest(story.state(), n("n1"))).hasSeconds(30);
        assertThat(Graces.longest(story.state(), n("n2"))).isEqualTo(Graces.DEFAULT);
    }

    @Test
    void aNodeThatWasBackGetsAWholeGraceAgain() {
        story.started("n1", 1, "db").apply(lost("n1", 1));
        story.apply(new Command.SilenceNoted(n("n1"), story.node("n1").changedAt(), Graces.DEFAULT, NOON));
        assertThat(Graces.protects(story.state(), n("n1"))).isFalse();

        story.apply(Story.joined("n1", 2, Story.TRAITS));
        story.apply(lost("n1", 2));

        assertThat(Graces.protects(story.state(), n("n1"))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"n1, true", "n2, false"})
    void withoutAScoreOnlyANodeThatMayGetSomethingBackKeepsItsAttributes(String node, boolean isKept) {
        story.started("n1", 1, "db").set(node, "ping", "5");

        story.apply(Story.joined(node, 2, Story.TRAITS));

        assertThat(story.node(node).attributes().containsKey("ping")).isEqualTo(isKept);
    }

    @Test
    void theVotersLearnWhoIsLost() {
        story.apply(lost("n1", 1));

        var standings = MembershipFacts.standings(story.state(),
                new TreeSet<>(story.state().nodes().keySet()));

        assertThat(standings.of(new Owner(n("n1"), i(1)))).isEqualTo(Standing.LOST);
        assertThat(standings.of(new Owner(n("n2"), i(1)))).isEqualTo(Standing.MEMBER);
        assertThat(MembershipFacts.members(story.state())).extracting(Owner::node).containsExactly(n("n2"),
                n("n3"));
    }

    @Test
    void aLostOwnerDoesNotKeepFailureDetectionHigh() {
        story.crm("property failure-detection=10s").started("n1", 1, "db").apply(lost("n1", 1));

        assertThat(story.apply(story.edit(Story.property("failure-detection", "1s"))))
                .isInstanceOf(Outcome.Accepted.class);
    }

    @Test
    void withoutGracesAFinderMayUseAnyTimingSinceItJoined() {
        var old = atLevel(RuleChange.LAYOUTS).crm("property failure-detection=2s")
                .crm("property failure-detection=1s")
                .started("n2", 1, "db");

        assertThat(TakeoverWaits.holdOf(old.state(), probe("n1", 1, "db")))
                .isEqualTo(Wait.of(Duration.ofMillis(2060)));
    }

    @Test
    void eachRuleHoldsFromTheFeatureLevelThatBroughtIt() {
        assertThat(FeatureLevel.allowsActions(graced(RuleChange.GRACES))).isTrue();
        assertThat(TakeoverWaits
                .takeoverWait(atLevel(RuleChange.CLONES).crm("property no-quorum-policy=fence").state()))
                .isEqualTo(Wait.endless());
        assertThat(Pairs.areDue(graced(RuleChange.PAIRS), Story.PAIR)).isTrue();
        assertThat(Allowances.toAskFor(graced(RuleChange.ALLOWANCES), n("n1"), Duration.ofSeconds(1)))
                .isPresent();

        var locking = atLevel(RuleChange.LOCKS);
        locking.set("n1", DataPosition.ATTRIBUTE + "db", "7");
        locking.apply(Story.joined("n1", 2, locking.node("n1").traits()));
        assertThat(locking.node("n1").attributes()).containsValue("7");
    }

    private static Story atLevel(RuleChange change) {
        return Story.ofEarlier(change.level(), 2);
    }

    private static ClusterState graced(RuleChange level) {
        var old = atLevel(level);
        old.apply(new Command.TurnOnGraces(NOON));
        return old.state();
    }
}
