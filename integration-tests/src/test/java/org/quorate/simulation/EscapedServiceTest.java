package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.AgentBehaviour.Defect;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.Trouble.Act;

/** A service is restarted by hand, its agent falsely reports a stop, and the next start finds it running. */
class EscapedServiceTest {

    private static final NodeName OWNER = new NodeName("n1");

    @Test
    void nobodyTakesItOverOnceThatStartHasEnded() {
        var run = ScenarioRunner.run(story(new Trouble.DaemonStopped(at(2500), millis(3000), OWNER)),
                Trace.Reader.SOMEBODY);

        assertThat(run.violation()).isEmpty();
        assertThat(run.trace()).anyMatch(line -> line.contains("db is restarted by hand"))
                .anyMatch(line -> line.contains("lost node=n1"))
                .noneMatch(line -> line.matches(".* n[23] +ACTIVE db"));
    }

    @Test
    void aTakeoverBeforeThatIsTheAgentsFault() {
        var run = ScenarioRunner.run(story(new Trouble.DaemonStopped(at(2005), millis(3000), OWNER)),
                Trace.Reader.SOMEBODY);

        assertThat(run.violation()).isEmpty();
        assertThat(run.trace()).anyMatch(line -> line.contains("db is restarted by hand"))
                .anyMatch(line -> line.matches(".* n[23] +ACTIVE db"));
    }

    /** The stop waits for the first monitor after the refresh, so it runs during the maintenance. */
    private static Scenario story(Trouble stall) {
        return Scenario.withFixedVoters(1, ClusterShape.THREE, Scenario.DRIFT_BOUND).with(SimulatedCib.ONE)
                .with(FencingSetup.NONE).with(GraceSetup.DEFAULT).lasting(Duration.ofSeconds(5))
                .with(List.of(operate(300, Act.REFRESH), operate(600, Act.STOP), operate(900, Act.MAINTAIN),
                        operate(1000, Act.START), new Trouble.RestartedByHand(at(1100)),
                        new Trouble.BadAgents(at(1200), millis(600), OWNER, Defect.FALSE_STOP),
                        operate(2000, Act.END_MAINTENANCE), stall));
    }

    private static Trouble operate(long from, Act act) {
        return new Trouble.Operation(at(from), act, OWNER);
    }

    private static long at(long millis) {
        return Scenario.BOOT + millis(millis);
    }

    private static long millis(long millis) {
        return millis * 1_000_000;
    }
}
