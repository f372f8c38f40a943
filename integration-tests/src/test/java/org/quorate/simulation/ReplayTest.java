package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;

@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ReplayTest {

    @ParameterizedTest
    @EnumSource(ClusterShape.class)
    void theSameSeedGivesTheSameTraceByteForByte(ClusterShape shape) {
        var once = ScenarioRunner.run(Scenario.draw(7, shape), Trace.Reader.SOMEBODY);
        var again = ScenarioRunner.run(Scenario.draw(7, shape), Trace.Reader.SOMEBODY);

        assertThat(once.trace()).hasSizeGreaterThan(100);
        assertThat(String.join("\n", once.trace())).isEqualTo(String.join("\n", again.trace()));
    }

    @ParameterizedTest
    @EnumSource(ClusterShape.class)
    void tracingDoesNotChangeTheRun(ClusterShape shape) {
        var read = ScenarioRunner.run(Scenario.draw(8, shape), Trace.Reader.SOMEBODY);
        var unread = ScenarioRunner.run(Scenario.draw(8, shape), Trace.Reader.NOBODY);

        assertThat(unread.steps()).isEqualTo(read.steps());
        assertThat(unread.broken()).isEqualTo(read.broken());
    }
}
