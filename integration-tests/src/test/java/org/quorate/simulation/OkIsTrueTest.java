package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.Network;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.world.Seams;
import org.quorate.status.Lapse;

/** Faults that outlast the 10 s which a verdict may take. Few drawn seeds have such. */
class OkIsTrueTest {

    private static final Duration LENGTH = Duration.ofSeconds(14);
    private static final long FROM = Scenario.BOOT + 500_000_000L;

    /** The planted bug: the verdict is read from the log's last state alone. */
    private static final class LapsesAreIgnored extends Seams {

        @Override
        public List<Lapse> reported(List<Lapse> lapses) {
            return List.of();
        }
    }

    private static Scenario withClosedLogPort(ClusterShape shape, Trouble then) {
        var nodes = shape.machines().keySet();
        var ways = nodes.stream().flatMap(from -> nodes.stream().filter(to -> !to.equals(from))
                .map(to -> new Network.Way(from, to))).toList();
        return Scenario.withFixedVoters(1, shape, Scenario.DRIFT_BOUND).with(SimulatedCib.ONE).lasting(LENGTH)
                .with(List.of(new Trouble.Cut(FROM, LENGTH.toNanos(), List.of(Network.Kind.STREAM), ways),
                        then));
    }

    private static void assertOnlyTheBugIsFound(Scenario scenario) {
        assertThat(ScenarioRunner.run(scenario, Trace.Reader.NOBODY).violation()).isEmpty();
        assertThat(ScenarioRunner.run(scenario, new LapsesAreIgnored(), Trace.Reader.NOBODY).violation())
                .hasValueSatisfying(found -> assertThat(found).hasMessageContainingAll("says OK",
                        "db is down"));
    }

    @ParameterizedTest
    @EnumSource(names = {"THREE", "TWO_AND_ARBITER"})
    void anOwnerLosesItsPowerWhileTheLogsPortIsClosed(ClusterShape shape) {
        assertOnlyTheBugIsFound(withClosedLogPort(shape, new Trouble.Strike(FROM + 1, LENGTH.toNanos(),
                Trouble.Target.ACTIVE, Trouble.Reaction.POWER_LOSS)));
    }

    @Test
    void aServiceDiesWhileTheLogsPortIsClosed() {
        assertOnlyTheBugIsFound(
                withClosedLogPort(ClusterShape.THREE, new Trouble.ServicesDie(FROM + 1, new NodeName("n1"))));
    }
}
