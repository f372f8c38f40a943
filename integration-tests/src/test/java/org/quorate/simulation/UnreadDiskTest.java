package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.FencingDraw;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;

/** A fence device that always succeeds and turns nothing off, listed before a real one. */
class UnreadDiskTest {

    private static final long SECOND = 1_000_000_000L;

    @ParameterizedTest
    @EnumSource(names = {"TWO", "THREE"})
    void aHungOwnerIsFencedByThePowerSwitch(ClusterShape shape) {
        var power = new FencingSetup(List.of(FencingSetup.UNREAD_DISK, FencingDraw.FIRST_DEVICE),
                new TreeSet<>(), new TreeSet<>(List.of(SimulatedCib.DB)));
        var scenario = Scenario.withFixedVoters(1, shape, Scenario.DRIFT_BOUND).with(SimulatedCib.ONE)
                .with(power)
                .with(GraceSetup.DEFAULT.with(GraceSetup.defaultGrace(300))
                        .with(GraceSetup.property("priority-fencing-delay", "1s")))
                .with(List.<Trouble>of(
                        new Trouble.DaemonStopped(Scenario.BOOT, 6 * SECOND, new NodeName("n1"))))
                .lasting(Duration.ofSeconds(8));

        var result = ScenarioRunner.run(scenario, Trace.Reader.SOMEBODY);

        assertThat(result.violation()).isEmpty();
        assertThat(result.trace()).anyMatch(line -> line.contains("n1") && line.contains("is switched off"));
    }
}
