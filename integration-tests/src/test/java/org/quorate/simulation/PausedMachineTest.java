package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.inventory.Listed;
import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.FencingDraw;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.WitnessDraw;
import org.quorate.simulation.scenario.WitnessKind;
import org.quorate.simulation.world.Seams;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.WatchdogKind;

/**
 * A hypervisor pauses the owner of data together with its watchdog, while its fence device is out of reach.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class PausedMachineTest {

    private static final long SECOND = 1_000_000_000L;

    /** No node tells that it is a virtual machine. */
    private static final class HypervisorIsOverlooked extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            return super.apply(before, index, command instanceof Command.NodeJoined join
                    ? new Command.NodeJoined(join.node(), join.incarnation(), join.life(),
                            join.traits().with(WatchdogKind.PLAIN), join.at())
                    : command);
        }
    }

    @Listed("planted bug")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTakeoverWaitsForTheDevice(boolean hasWitness) {
        var story = story(hasWitness,
                new Trouble.BadSwitch(Scenario.BOOT, 17 * SECOND, FencingDraw.FIRST_DEVICE,
                        Trouble.SwitchFault.FAILS),
                new Trouble.Strike(4 * SECOND, 17 * SECOND, Trouble.Target.ACTIVE,
                        Trouble.Reaction.STOP_DAEMON));

        assertThat(ScenarioRunner.run(story, new HypervisorIsOverlooked(), Trace.Reader.NOBODY).broken())
                .matches("ActiveAtMostOnce|VerdictsAreTrue");
        assertThat(ScenarioRunner.run(story, Trace.Reader.NOBODY).violation()).isEmpty();
    }

    @Test
    void withoutADeviceDataStillFailsOver() {
        var story = story(false,
                new Trouble.Strike(4 * SECOND, 17 * SECOND, Trouble.Target.ACTIVE,
                        Trouble.Reaction.POWER_LOSS));

        var result = ScenarioRunner.run(story.with(fencing(List.of())), Trace.Reader.SOMEBODY);

        assertThat(result.violation()).isEmpty();
        assertThat(result.happenings().of(FaultEffect.POWER_LOST)).isOne();
        assertThat(result.trace())
                .filteredOn(line -> line.contains("ACTIVE db") || line.contains("the faults are over"))
                .element(1).asString().contains("ACTIVE db");
    }

    private static FencingSetup fencing(List<ResourceId> devices) {
        return new FencingSetup(devices, new TreeSet<>(), new TreeSet<>(List.of(SimulatedCib.DB)));
    }

    private static Scenario story(boolean hasWitness, Trouble... troubles) {
        var devices = List.of(FencingDraw.FIRST_DEVICE);
        var witnessed = WitnessDraw.with(Scenario.withFixedVoters(1, ClusterShape.THREE, Scenario.DRIFT_BOUND)
                .with(SimulatedCib.ONE).with(List.of(troubles)), WitnessKind.DISK, devices);
        return (hasWitness ? witnessed : witnessed.with(fencing(devices)))
                .with(witnessed.graces().onVirtualMachines()).lasting(Duration.ofSeconds(18));
    }
}
