package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.inventory.Listed;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.AgentBehaviour.Defect;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScriptedTroubles.Story;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.world.Seams;

/**
 * Tests the simulator: it must detect each removed rule within a given number of seeds. Bugs that need one
 * exact order of many steps are in {@link ExhaustiveSearchTest}.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class PlantedBugsTest {

    /** A removed rule, and the number of seeds within which it must be detected. */
    record Planted(String bug, Supplier<Seams> seams, int seeds) {

        /** A crash shows only that the bug was planted badly. */
        boolean isFoundBy(Scenario scenario) {
            var broken = ScenarioRunner.run(scenario, seams.get(), Trace.Reader.NOBODY).broken();
            return !broken.isEmpty() && !broken.equals("NothingCrashes");
        }

        @Override
        public String toString() {
            return bug;
        }
    }

    static Stream<Planted> bugs() {
        return Stream.of(
                new Planted("adopted start owns nothing", PlantedInState.AdoptedStartOwnsNothing::new, 200),
                new Planted("streamed entry acted on", PlantedInState.StreamedEntryActedOn::new, 200),
                new Planted("leader's word", PlantedInMembership.LeadersWord::new, 200),
                new Planted("in flight forgotten", PlantedInState.InFlightForgotten::new, 200),
                new Planted("older index accepted", PlantedInState.OlderIndexAccepted::new, 200));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugs")
    void aPlantedBugIsFound(Planted planted) {
        long seed = 1;
        while (seed <= planted.seeds() && !planted.isFoundBy(Scenario.draw(seed, shape(seed)))) {
            seed++;
        }

        assertThat(seed).as("%s within %d seeds", planted, planted.seeds())
                .isLessThanOrEqualTo(planted.seeds());
    }

    /** The promotion rules, in clusters with a promotable clone. */
    static Stream<Planted> bugsOfPromotion() {
        return Stream.of(
                new Planted("adopted promotion owns nothing",
                        PlantedInClaims.AdoptedPromotionOwnsNothing::new, 100),
                new Planted("failed promotion owns nothing", PlantedInClaims.FailedPromotionOwnsNothing::new,
                        200),
                new Planted("joining ends claims", PlantedInClaims.JoiningEndsClaims::new, 200),
                new Planted("a loss ends claims", PlantedInClaims.LossEndsClaims::new, 200),
                new Planted("promotion asks nobody", PlantedInClaims.PromotionAsksNobody::new, 200),
                new Planted("promotion without lease", PlantedInClaims.PromotionWithoutLease::new, 100),
                new Planted("what is promoted goes on", PlantedInClaims.PromotedGoesOn::new, 100));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugsOfPromotion")
    void aPlantedBugOfPromotionIsFound(Planted planted) {
        assertFoundWithAClone(planted, 1);
    }

    /** About one seed in 400 shows it, so the search begins at the first that is known to. */
    @Listed("planted bug")
    @DisplayName("a late result ends later claims")
    @Test
    void aLateResultThatEndsLaterClaimsIsFound() {
        assertFoundWithAClone(new Planted("a late result ends later claims",
                PlantedInClaims.LateResultEndsLaterClaims::new, 1500), 395);
    }

    private static void assertFoundWithAClone(Planted planted, long firstSeed) {
        long seed = firstSeed;
        while (seed <= planted.seeds() && !planted.isFoundBy(Scenario
                .withoutFencing(seed, shape(seed), Scenario.DRIFT_BOUND).with(SimulatedCib.PROMOTABLE))) {
            seed++;
        }

        assertThat(seed).as("%s within %d seeds", planted, planted.seeds())
                .isLessThanOrEqualTo(planted.seeds());
    }

    /** The instances of a unique clone are separate resources, but only one may be promoted. */
    @Listed("planted bug")
    @DisplayName("other instances are forgotten")
    @Test
    void aPromotionThatForgetsTheOtherInstancesIsFound() {
        var planted = new Planted("other instances are forgotten",
                PlantedInClaims.OtherInstancesAreForgotten::new, 40);
        long seed = 1;
        while (seed <= planted.seeds() && !planted.isFoundBy(instances(seed))) {
            seed++;
        }

        assertThat(seed).as("%s within %d seeds", planted, planted.seeds())
                .isLessThanOrEqualTo(planted.seeds());
        assertThat(ScenarioRunner.run(instances(seed), Trace.Reader.NOBODY).violation())
                .as("without the bug, seed %d", seed).isEmpty();
    }

    /** The lost instance can start nowhere else, so the other is promoted without waiting for that start. */
    private static Scenario instances(long seed) {
        return Scenario.directed(seed, ClusterShape.TWO_AND_ARBITER, Story.LOST_AND_CUT)
                .with(SimulatedCib.INSTANCES);
    }

    /** Bugs that show only with misbehaving agents, while the promoted role is moved. */
    static Stream<Arguments> bugsOfPromotionWithBadAgents() {
        return Stream.of(
                Arguments.of(
                        new Planted("a monitor ends claims", PlantedInClaims.MonitorEndsClaims::new, 400),
                        Defect.RANDOM_CODE),
                Arguments.of(
                        new Planted("failed demotion counts", PlantedInClaims.FailedDemotionCounts::new, 40),
                        Defect.FAILS));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugsOfPromotionWithBadAgents")
    void aPlantedBugOfPromotionIsFoundByBadAgents(Planted planted, Defect defect) {
        long seed = 1;
        while (seed <= planted.seeds() && !planted.isFoundBy(withBadAgents(seed, defect))) {
            assertThat(ScenarioRunner.run(withBadAgents(seed, defect), Trace.Reader.NOBODY).violation())
                    .as("without the bug, seed %d", seed).isEmpty();
            seed++;
        }

        assertThat(seed).as("%s within %d seeds", planted, planted.seeds())
                .isLessThanOrEqualTo(planted.seeds());
    }

    /** Bugs that matter when only fencing ends the promoted role. */
    static Stream<Arguments> bugsOfPromotionWithFencing() {
        return Stream.of(
                Arguments.of(new Planted("killing demotes", PlantedInClaims.KillingDemotes::new, 40),
                        (LongFunction<Scenario>) PlantedBugsTest::withoutADevice),
                Arguments.of(new Planted("fencing ends later claims",
                        PlantedInClaims.FencingEndsLaterClaims::new, 40),
                        (LongFunction<Scenario>) seed -> Scenario
                                .directed(seed, shape(seed), Story.FENCED_LATE)
                                .with(GraceSetup.DEFAULT.with(GraceSetup.defaultGrace(0)))
                                .with(SimulatedCib.PROMOTABLE)));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugsOfPromotionWithFencing")
    void aPlantedBugOfPromotionIsFoundWhereThatIsFenced(Planted planted, LongFunction<Scenario> scenarios) {
        long seed = 1;
        while (seed <= planted.seeds() && !planted.isFoundBy(scenarios.apply(seed))) {
            seed++;
        }

        assertThat(seed).as("%s within %d seeds", planted, planted.seeds())
                .isLessThanOrEqualTo(planted.seeds());
        assertThat(ScenarioRunner.run(scenarios.apply(seed), Trace.Reader.NOBODY).violation())
                .as("without the bug, seed %d", seed).isEmpty();
    }

    private static Scenario withoutADevice(long seed) {
        return Scenario.withoutFencing(seed, shape(seed), Scenario.DRIFT_BOUND).with(SimulatedCib.PROMOTABLE)
                .with(new FencingSetup(List.of(), new TreeSet<>(), new TreeSet<>(List.of(SimulatedCib.DB))));
    }

    static Scenario withBadAgents(long seed, Defect defect) {
        var troubles = new ArrayList<Trouble>();
        long at = Scenario.BOOT;
        for (var node : List.of(new NodeName("n1"), new NodeName("n2"))) {
            troubles.add(new Trouble.BadAgents(at, 5_000_000_000L, node, defect));
        }
        for (int i = 1; i <= 5; i++) {
            troubles.add(new Trouble.Operation(at + i * 900_000_000L, Trouble.Act.MOVE,
                    new NodeName(i % 2 == 0 ? "n1" : "n2")));
        }
        return Scenario.withoutFencing(seed, shape(seed), Scenario.DRIFT_BOUND).with(SimulatedCib.PROMOTABLE)
                .with(troubles).lasting(Duration.ofSeconds(6));
    }

    /** Bugs that random faults rarely expose. Each gets a scripted story with random details. */
    static Stream<Arguments> storiedBugs() {
        return Stream.of(
                Arguments.of(new Planted("no budget", PlantedInMembership.NoBudget::new, 40),
                        Story.LOST_AND_STALLED),
                Arguments.of(new Planted("no age", PlantedInMembership.NoAge::new, 40), Story.LOST_AND_CUT),
                Arguments.of(new Planted("same incarnation returns",
                        PlantedInMembership.SameIncarnationReturns::new, 40), Story.CUT_OFF_FROM_THE_LOG),
                Arguments.of(new Planted("reattached without the log",
                        PlantedInTerms.ReattachedWithoutTheLog::new, 40), Story.LOST_AND_RESTARTED),
                Arguments.of(new Planted("started though closed",
                        PlantedInMembership.StartedThoughClosed::new, 40),
                        Story.STOPPED_AT_EVERY_START),
                Arguments.of(new Planted("late result matched", PlantedInState.LateResultMatched::new, 40),
                        Story.RESULT_OF_A_FORMER_LIFE),
                Arguments.of(new Planted("any list of voters counts", PlantedInMembership.AnyListCounts::new,
                        40), Story.LEFT_BEHIND_BY_TWO_LISTS),
                Arguments.of(new Planted("the next voter comes before the last change has settled",
                        PlantedInMembership.NothingSettles::new, 40), Story.CUT_OFF_WITH_THE_OLD_LIST),
                Arguments.of(new Planted("shortened times for an old owner",
                        PlantedInMembership.ShortenedTimesForAll::new, 40), Story.TIMES_SHORTENED));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "{0}")
    @MethodSource("storiedBugs")
    void aPlantedBugIsFoundByItsStory(Planted planted, Story story) {
        long seed = 1;
        while (seed <= planted.seeds() && !planted.isFoundBy(Scenario.directed(seed, shape(seed), story))) {
            seed++;
        }

        assertThat(seed).as("%s within %d seeds", planted, planted.seeds())
                .isLessThanOrEqualTo(planted.seeds());
    }

    @Tag("clusters")
    @Listed("simulated story")
    @ParameterizedTest(name = "{0}")
    @EnumSource(Story.class)
    void withAllRulesEveryStoryEndsWell(Story story) {
        for (long seed = 1; seed <= 40; seed++) {
            var result = ScenarioRunner.run(Scenario.directed(seed, shape(seed), story), Trace.Reader.NOBODY);

            assertThat(result.violation()).as("%s, seed %d", story, seed).isEmpty();
        }
    }

    private static ClusterShape shape(long seed) {
        return seed % 2 == 0 ? ClusterShape.THREE : ClusterShape.TWO_AND_ARBITER;
    }
}
