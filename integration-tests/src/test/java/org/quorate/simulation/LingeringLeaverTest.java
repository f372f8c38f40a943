package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;

/**
 * One of two nodes leaves while the arbiter is off. It stops its instance of a clone, and then keeps its vote
 * for
  * five seconds, in case the other node is being shut down too.
 */
class LingeringLeaverTest {

    @Test
    void itNeedsNoInstanceWhileItOnlyKeepsItsVote() {
        var story = Scenario.withFixedVoters(1, ClusterShape.TWO_AND_ARBITER, 0).with(SimulatedCib.INSTANCES)
                .with(FencingSetup.NONE)
                .with(GraceSetup.DEFAULT)
                .lasting(Duration.ofSeconds(11))
                .with(List.of(
                        new Trouble.PowerLoss(Scenario.BOOT, Duration.ofSeconds(8).toNanos(),
                                new NodeName("a1")),
                        new Trouble.Leave(Duration.ofSeconds(4).toNanos(), new NodeName("n2"))));

        var run = ScenarioRunner.run(story, Trace.Reader.SOMEBODY);

        assertThat(run.violation()).isEmpty();
        assertThat(run.trace()).anyMatch(line -> line.matches(" *4\\.\\d+ n2 +end stop db:\\d OK"))
                .anyMatch(line -> line.matches(" *9\\.\\d+ n[12] +\\d+ NodeLeft.node=n2,.*"));
    }
}
