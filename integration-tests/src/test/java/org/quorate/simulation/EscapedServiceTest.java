package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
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
import org.quorate.simulation.world.Seams;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/** A service is restarted by hand, so that killing no longer ends it. */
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

    @Test
    void aKillThatCountsWithoutProofGivesTwoOwners() {
        var planted = new Seams() {

            @Override
            public Applied apply(ClusterState before, long index, Command command) {
                return super.apply(before, index, command instanceof Command.TermsTaken taken
                        ? new Command.TermsTaken(taken.node(), taken.incarnation(), taken.basedOn(),
                                List.of(),
                                taken.at())
                        : command);
            }
        };
        var scenario = inMaintenance(GraceSetup.DEFAULT);

        assertThat(ScenarioRunner.run(scenario, Trace.Reader.SOMEBODY).violation()).isEmpty();
        assertThat(ScenarioRunner.run(scenario, planted, Trace.Reader.SOMEBODY).violation()).get().asString()
                .containsPattern("ActiveAtMostOnce|ActiveUnderLease");
    }

    @Test
    void aWatchdogTakesThePlaceOfTheKill() {
        var watched = new GraceSetup(GraceSetup.Release.NEWEST, new TreeSet<>(List.of(OWNER)),
                new TreeSet<>(),
                List.of(GraceSetup.defaultGrace(0)));

        var run = ScenarioRunner.run(inMaintenance(watched), Trace.Reader.SOMEBODY);

        assertThat(run.violation()).isEmpty();
        assertThat(run.trace()).anyMatch(line -> line.contains("db is restarted by hand"))
                .anyMatch(line -> line.matches(".* n[23] +ACTIVE db"));
    }

    private static Scenario inMaintenance(GraceSetup graces) {
        return Scenario.withFixedVoters(1, ClusterShape.THREE, Scenario.DRIFT_BOUND).with(SimulatedCib.ONE)
                .with(FencingSetup.NONE).with(graces).lasting(Duration.ofSeconds(16))
                .with(List.of(operate(300, Act.MAINTAIN), new Trouble.RestartedByHand(at(1100)),
                        operate(1500, Act.END_MAINTENANCE),
                        new Trouble.DaemonStopped(at(2500), millis(12_000), OWNER)));
    }

    /**
     * Its agent also falsely reports a stop, and the next start finds it running. The stop waits for the
     * first monitor after the refresh, so it runs during the maintenance.
     */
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
