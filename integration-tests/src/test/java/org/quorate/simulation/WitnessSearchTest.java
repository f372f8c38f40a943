package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulation.witness.WitnessCase.Chance.DELAY;
import static org.quorate.simulation.witness.WitnessCase.Chance.ENTRY;
import static org.quorate.simulation.witness.WitnessCase.Chance.FAILURE;
import static org.quorate.simulation.witness.WitnessCase.Chance.MAINTENANCE;
import static org.quorate.simulation.witness.WitnessCase.Chance.PLANNED_RESTART;
import static org.quorate.simulation.witness.WitnessCase.Chance.SHOT;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.inventory.Listed;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.WitnessDraw;
import org.quorate.simulation.scenario.WitnessKind;
import org.quorate.simulation.witness.WitnessCase;
import org.quorate.simulation.witness.WitnessSearch;
import org.quorate.simulation.world.Seams;

/**
 * The rules of the witness hold in every order of steps and in whole simulated clusters, and each is needed.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("clusters")
class WitnessSearchTest {

    private static final NodeName OWNER = new NodeName("n1");
    private static final long SECOND = 1_000_000_000L;

    static List<WitnessCase> cases() {
        return WitnessCase.ofSize(1);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void noLivingNodeCountsAsFenced(WitnessCase searched) {
        var result = WitnessSearch.of(searched, new Seams());

        assertThat(result.story()).as(result.toString()).isEmpty();
        assertThat(result.isComplete()).isTrue();
        assertThat(result.fencings()).isPositive();
    }

    @Listed("planted bug")
    @ParameterizedTest
    @EnumSource
    void theSearchFindsAPlantedBug(PlantedInWitness bug) {
        var searched = switch (bug) {
            case NEVER_ARMS, NO_LEASE_WAIT, NAMES_AN_INCARNATION ->
                WitnessCase.pair(WitnessKind.DISK, 3, SHOT);
            case DISARMS_EARLY -> WitnessCase.pair(WitnessKind.DISK, 3, SHOT, MAINTENANCE);
            case ERROR_IS_CLEAN -> WitnessCase.pair(WitnessKind.DISK, 3, SHOT, FAILURE);
            case CLEAN_FROM_THE_END -> WitnessCase.pair(WitnessKind.DISK, 3, SHOT, DELAY);
            case NO_WINDOW -> WitnessCase.pair(WitnessKind.DISK, 3, SHOT, PLANNED_RESTART);
            case NO_LAST_READ -> WitnessCase.pair(WitnessKind.DISK, 3, SHOT, SHOT, FAILURE, ENTRY);
            case NO_CONDITION -> WitnessCase.pair(WitnessKind.OBJECT, 3, SHOT, SHOT);
            case WRITER_IS_EXEMPT -> WitnessCase.pair(WitnessKind.DISK, 3, SHOT, SHOT);
            case TARGET_REJOINS, NO_MAJORITY ->
                new WitnessCase(WitnessKind.DISK, true, 3, List.of(SHOT, ENTRY));
        };

        assertThat(WitnessSearch.of(searched, bug.seams()).story()).isNotEmpty();
    }

    /** The owner is cut off from the others. */
    @Listed("planted bug")
    @ParameterizedTest
    @CsvSource({"NEVER_ARMS, TWO, false", "ERROR_IS_CLEAN, TWO, true", "NAMES_AN_INCARNATION, TWO, false",
            "NAMES_AN_INCARNATION, THREE, false"})
    void theSimulatorFindsAPlantedBug(PlantedInWitness bug, ClusterShape shape, boolean losesWitness) {
        var story = story(shape,
                new Trouble.Strike(4 * SECOND, 25 * SECOND, Trouble.Target.ACTIVE, Trouble.Reaction.CUT),
                lost(losesWitness ? List.of(OWNER) : List.of()));

        assertThat(ScenarioRunner.run(story, bug.seams(), Trace.Reader.NOBODY).broken())
                .isEqualTo("VerdictsAreTrue");
        assertThat(ScenarioRunner.run(story, Trace.Reader.NOBODY).violation()).isEmpty();
    }

    static Stream<Arguments> harmless() {
        return Stream.of(ClusterShape.TWO, ClusterShape.THREE).flatMap(shape -> Stream
                .of(new Trouble.Blackout(12 * SECOND, 3 * SECOND), new Trouble.Restart(12 * SECOND, OWNER),
                        new Trouble.DaemonKilled(12 * SECOND, 2 * SECOND, OWNER),
                        new Trouble.AllShutDown(5 * SECOND, 20 * SECOND),
                        new Trouble.Leave(12 * SECOND, OWNER))
                .map(trouble -> Arguments.of(shape, trouble)));
    }

    @ParameterizedTest
    @MethodSource("harmless")
    void nobodyIsResetForAHiccupOrPlannedWorkWhileTheWitnessIsDead(ClusterShape shape, Trouble trouble) {
        var result = ScenarioRunner.run(story(shape, lost(List.copyOf(shape.machines().keySet())), trouble),
                Trace.Reader.NOBODY);

        assertThat(result.violation()).isEmpty();
        assertThat(result.happenings().of(Trouble.SwitchFault.FAILS)).isPositive();
        assertThat(result.happenings().of(FaultEffect.RESET)).isZero();
    }

    private static Trouble lost(List<NodeName> nodes) {
        return new Trouble.BadWitness(Scenario.BOOT, 30 * SECOND, nodes, 0, Trouble.SwitchFault.FAILS);
    }

    private static Scenario story(ClusterShape shape, Trouble... troubles) {
        return WitnessDraw.with(Scenario.withFixedVoters(1, shape, Scenario.DRIFT_BOUND)
                .with(SimulatedCib.ONE).with(List.of(troubles)), WitnessKind.DISK, List.of());
    }
}
