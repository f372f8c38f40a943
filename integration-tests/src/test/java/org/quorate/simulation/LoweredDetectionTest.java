package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.Trouble.Act;
import org.quorate.simulation.scenario.Trouble.Reaction;
import org.quorate.simulation.scenario.Trouble.Target;

/** A daemon is back from a crash, and failure-detection is lowered before its probe is reported. */
class LoweredDetectionTest {

    @Test
    void whatIsHeldOverMayBePausedSoonerByItsLongerBudget() {
        var story = Scenario.draw(1799218259012474L, ClusterShape.THREE)
                .with(List.of(new Trouble.Operation(6_264_373_211L, Act.SLOWER, new NodeName("n1")),
                        new Trouble.Strike(9_265_560_155L, 50_000_000, Target.ACTIVE,
                                Reaction.RESTART_DAEMON),
                        new Trouble.Operation(9_487_107_893L, Act.FASTER, new NodeName("n2"))));

        var runs = LongStream.rangeClosed(1, 60)
                .mapToObj(timing -> ScenarioRunner.run(story.timedBy(timing), Trace.Reader.SOMEBODY))
                .toList();

        assertThat(runs).allSatisfy(run -> assertThat(run.violation()).isEmpty()).anySatisfy(
                run -> assertThat(run.trace())
                        .anyMatch(line -> line.matches(" *9\\.48.* pausing resources=.*")));
    }
}
