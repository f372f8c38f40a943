package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.inventory.Listed;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.FencingDraw;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;

/** A fence device that finds another outlet off and so succeeds, listed before a real one. */
class WrongPlugTest {

    private static final long SECOND = 1_000_000_000L;

    private static Scenario hungOwner(ClusterShape shape) {
        var power = new FencingSetup(List.of(FencingSetup.WRONG_PLUG, FencingDraw.FIRST_DEVICE),
                new TreeSet<>(), new TreeSet<>(List.of(SimulatedCib.DB)));
        return Scenario.withFixedVoters(1, shape, Scenario.DRIFT_BOUND).with(SimulatedCib.ONE).with(power)
                .with(GraceSetup.DEFAULT.with(GraceSetup.defaultGrace(300))
                        .with(GraceSetup.property("priority-fencing-delay", "1s")))
                .with(List.<Trouble>of(
                        new Trouble.DaemonStopped(Scenario.BOOT, 6 * SECOND, new NodeName("n1"))))
                .lasting(Duration.ofSeconds(8));
    }

    @ParameterizedTest
    @EnumSource(names = {"TWO", "THREE"})
    void aHungOwnerIsFencedByTheDeviceThatHasCalledItOn(ClusterShape shape) {
        var result = ScenarioRunner.run(hungOwner(shape), Trace.Reader.SOMEBODY);

        assertThat(result.violation()).isEmpty();
        assertThat(result.trace()).anyMatch(line -> line.contains("n1") && line.contains("is switched off"));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "any off counts, {0}")
    @EnumSource(names = {"TWO", "THREE"})
    void believingEveryOffGivesTwoOwners(ClusterShape shape) {
        assertThat(ScenarioRunner
                .run(hungOwner(shape), new PlantedInEvidence.AnyOffCounts(), Trace.Reader.NOBODY)
                .violation()).map(Object::toString).get().asString()
                .containsPattern("OwnersAreKnown|ActiveAtMostOnce|FencedBeforeTakeover|VerdictsAreTrue");
    }
}
