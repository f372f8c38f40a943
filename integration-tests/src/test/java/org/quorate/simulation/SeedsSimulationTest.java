package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.inventory.Listed;
import org.quorate.simulation.environment.AgentBehaviour;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.state.Warrant;

/** The seeds of every build. {@code ./verify --seeds N} runs more. */
class SeedsSimulationTest {

    /** How often each kind of fault must take effect, over all seeds. */
    private static final int LEAST = 5;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void twoThousandSeedsPassAndEachFaultTakesEffect() throws InterruptedException {
        var out = new ByteArrayOutputStream();
        var search = new Search(SearchOptions.parse("--seeds", "2000", "--from", "1"),
                new PrintStream(out, true, StandardCharsets.UTF_8));

        int status = search.run();

        assertThat(status).as(out.toString(StandardCharsets.UTF_8)).isZero();
        assertThat(faults().filter(fault -> search.happenings().of(fault) < LEAST))
                .as("faults that took effect: %s", search.happenings()).isEmpty();
    }

    @Test
    void seedsOfPairsPassAndEachWarrantIsUsed() throws InterruptedException {
        var out = new ByteArrayOutputStream();
        var search = new Search(SearchOptions.parse("--seeds", "250", "--from", "1", "--nodes", "2"),
                new PrintStream(out, true, StandardCharsets.UTF_8));

        assertThat(search.run()).as(out.toString(StandardCharsets.UTF_8)).isZero();
        assertThat(List.of(Warrant.OUT, Warrant.FENCED, Warrant.CONFIRMED))
                .allMatch(warrant -> search.happenings().of(warrant) > 0);
    }

    /** Random faults end too soon for a reset. {@link PlantedGraceBugsTest} has a story with one. */
    private static Stream<Enum<?>> faults() {
        return Stream.of(
                FaultEffect.values(),
                AgentBehaviour.Defect.values(), Trouble.Act.values(),
                Trouble.Moment.values(), Trouble.Reaction.values(), Trouble.Target.values(),
                Trouble.SwitchFault.values()).<Enum<?>>flatMap(Arrays::stream)
                .filter(fault -> fault != FaultEffect.RESET);
    }

    /** These seeds, and those below, found a bug that has no story yet. The comments describe the bugs. */
    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // The guardian killed later than the takeover waited, so a resource was active twice. In seed 16
            // the active node's daemon was paused with SIGSTOP.
            "3, 2+1", "16, 3", "82, 3",
            // The controller was woken just before its timer was due, and looped.
            "2, 3",
            // A start was planned that did not wait for a new stop. Transitions then grew without end.
            "7, 2+1"})
    void whatASeedOnceFoundStaysMended(long seed, String shape) {
        staysMended(Scenario.withFixedVoters(seed, ClusterShape.of(shape).orElseThrow(),
                Scenario.DRIFT_BOUND));
    }

    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // The guardian killed a leftover resource and its probe, so it counted as failed on that node. A
            // failed stop elsewhere had blocked it, so nobody stopped it. The node's starts, planned restart
            // and leave waited for 20 minutes.
            "58521789, 2+1",
            // The start of a clone instance was mistaken for a probe of a promoted leftover.
            "101053, 2+1"})
    void whatASeedWithFencingOnceFoundStaysMended(long seed, String shape) {
        staysMended(Scenario.withoutMigration(seed, ClusterShape.of(shape).orElseThrow(),
                Scenario.DRIFT_BOUND));
    }

    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // A monitor wrongly reported promoted, and its next success counted as a failure. So two failures
            // were counted as three.
            "930004472, 3"})
    void whatASeedOfAnyScenarioOnceFoundStaysMended(long seed, String shape) {
        staysMended(
                Scenario.withDefaultGraces(seed, ClusterShape.of(shape).orElseThrow(), Scenario.DRIFT_BOUND));
    }

    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // A group was stopped while the probe of the promoted instance that it needs was still running.
            "2612308025, 2+1",
            // The best voters had their turns while their pre-votes, lost in a blackout, were still open.
            "2612916852, 3",
            // A post-notification in flight was added again by every decision.
            "2613408469, 3"})
    void whatASeedWithGracesOnceFoundStaysMended(long seed, String shape) {
        var scenario = Scenario.draw(seed, ClusterShape.of(shape).orElseThrow());

        assertThat(ScenarioRunner.run(scenario, Trace.Reader.NOBODY).violation()).isEmpty();
    }

    /** These seeds were found without graces. They must also pass with them. */
    private static void staysMended(Scenario scenario) {
        for (var graces : List.of(GraceSetup.OFF, GraceSetup.DEFAULT)) {
            assertThat(ScenarioRunner.run(scenario.with(graces), Trace.Reader.NOBODY).violation())
                    .as("%s", graces.release()).isEmpty();
        }
    }

    @Test
    void everyKindOfTroubleIsDrawn() {
        var kinds = new HashSet<Class<?>>();
        var defects = EnumSet.noneOf(AgentBehaviour.Defect.class);
        var acts = EnumSet.noneOf(Trouble.Act.class);
        for (long seed = 1; seed <= 2000; seed++) {
            for (var trouble : Scenario.draw(seed, ClusterShape.THREE).troubles()) {
                kinds.add(trouble.getClass());
                if (trouble instanceof Trouble.BadAgents bad) {
                    defects.add(bad.defect());
                } else if (trouble instanceof Trouble.Operation operation) {
                    acts.add(operation.act());
                }
            }
        }

        assertThat(kinds).containsExactlyInAnyOrder(Trouble.class.getPermittedSubclasses());
        assertThat(defects).containsExactlyInAnyOrder(AgentBehaviour.Defect.values());
        assertThat(acts).containsExactlyInAnyOrder(Trouble.Act.values());
    }
}
