package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScriptedTroubles.Story;
import org.quorate.simulation.world.Violation;

/** A takeover waits 3 % extra. That covers clocks that drift by 1 %, but not by 5 %. */
class ClocksTest {

    private static final long FIVE_PERCENT = 5 * Scenario.DRIFT_BOUND;
    private static final int SEEDS = 60;

    /** The owner is lost with a fresh lease, and its daemon stalls. Only the guardian acts. */
    private static List<Violation> broken(long drift) {
        return LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> Scenario.directed(seed,
                        seed % 2 == 0 ? ClusterShape.THREE : ClusterShape.TWO_AND_ARBITER,
                        Story.LOST_AND_STALLED, drift))
                .map(scenario -> ScenarioRunner.run(scenario, Trace.Reader.NOBODY).violation())
                .flatMap(Optional::stream).toList();
    }

    @Test
    void onePercentClockDriftIsSafe() {
        assertThat(broken(Scenario.DRIFT_BOUND)).isEmpty();
    }

    @Test
    void fivePercentClockDriftAllowsTwoOwners() {
        assertThat(broken(FIVE_PERCENT)).as("the bound is real").isNotEmpty()
                .allMatch(violation -> violation.invariant().equals("ActiveAtMostOnce"));
    }
}
