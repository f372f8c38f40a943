package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.quorate.membership.NodeName;
import org.quorate.simulation.ScenarioRunner.Result;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.Trouble.Act;
import org.quorate.simulation.scenario.Trouble.Reaction;
import org.quorate.simulation.scenario.Trouble.Target;

/**
 * A node is cut off while the other one is lost. That one returns and takes over the shared address. The
 * first node joins again while its log lags, so it goes on serving by itself and then learns all at once.
 */
class LaggingReturnTest {

    private static final int TIMINGS = 20;

    private static final List<Result> RUNS = LongStream.rangeClosed(1, TIMINGS)
            .mapToObj(timing -> ScenarioRunner.run(story().timedBy(timing), Trace.Reader.SOMEBODY)).toList();

    @Test
    void anAddressThatItHasRestartedByItselfMayStillBeTakenFromIt() {
        assertThat(RUNS).allSatisfy(run -> assertThat(run.violation()).isEmpty())
                .anySatisfy(run -> assertThat(run.trace())
                        .anyMatch(line -> line.matches(".* n2 +without a majority: start_0 resource=ip.*")));
    }

    @Test
    void itCallsNoClientToTheAddressThatItIsAboutToGiveUp() {
        var givenAway = RUNS.stream().map(Result::trace).filter(trace -> trace.stream()
                .anyMatch(line -> line.matches(".* n2 +isolating resources=\\[db, ip] .*given them.*")));

        assertThat(givenAway).isNotEmpty().allSatisfy(
                trace -> assertThat(trace).filteredOn(line -> line.matches(".* n2 +announces ip")).isEmpty());
    }

    private static Scenario story() {
        return Scenario.withFixedVoters(1, ClusterShape.TWO_AND_ARBITER, 0)
                .with(SimulatedCib.WITH_SHARED_ADDRESS).with(FencingSetup.NONE).with(GraceSetup.DEFAULT)
                .lasting(Duration.ofSeconds(11))
                .with(List.of(new Trouble.StoppedAtStart(millis(4470), millis(3000), new NodeName("n1")),
                        new Trouble.Operation(millis(4496), Act.RESTART, new NodeName("n2")),
                        strike(5963, 7010, Reaction.LAG), strike(7242, 6000, Reaction.HANGING_AGENTS),
                        strike(7410, 3967, Reaction.CUT)));
    }

    private static Trouble strike(long from, long length, Reaction reaction) {
        return new Trouble.Strike(millis(from), millis(length), Target.ACTIVE, reaction);
    }

    private static long millis(long millis) {
        return millis * 1_000_000;
    }
}
