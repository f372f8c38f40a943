package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;

/** A promoted instance fails once and recovers, while the probe after a refresh is still due. */
class RefreshWithoutGracesTest {

    @Test
    void theRecoveryMayCountAsItDoesInTheFirstRelease() {
        var run = ScenarioRunner.run(Scenario.draw(1799246803001033L, ClusterShape.TWO_AND_ARBITER),
                Trace.Reader.SOMEBODY);

        assertThat(run.violation()).isEmpty();
        assertThat(run.trace()).anyMatch(line -> line.contains("monitor db on n1 exit=8 -> Accepted"));
    }
}
