package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.decision.rehearsal.Rehearsal;
import org.quorate.decision.rehearsal.RehearsedSimulation;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.World;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.work.Work.Run;
import org.quorate.transition.Readiness;

/** What {@code crm simulate --live} foresees is what the cluster then does. */
class ForecastSimulationTest {

    private static final int SEEDS = Integer.getInteger("forecasts", 10);

    /**
     * Follows each stretch of the log in which agents succeed and nothing else happens. If it ends at rest,
     * the forecast from each of its states must name the same places and roles.
     */
    private static final class ForecastHolds implements Invariant {

        private final List<Invariant.Agreed> stretch = new ArrayList<>();
        private int compared;

        @Override
        public void agreed(World world, Invariant.Agreed entry) {
            if (!isForeseen(entry.command(), entry.before())) {
                compare(entry.before());
                stretch.clear();
            }
            stretch.add(entry);
        }

        private static boolean isForeseen(Command command, ClusterState before) {
            return switch (command) {
                case Command.AdoptTransition _,Command.SilenceNoted _ -> true;
                case Command.TermsTaken taken -> taken.unguarded().isEmpty();
                case Command.ActionResults(var results, _) ->
                    results.stream().allMatch(result -> isForeseen(result, before));
                case Command.ActionResult result -> result.result().status() == OpRecord.Status.DONE
                        && before.progress().transition().action(result.action())
                                .filter(action -> result.result().exit() == (action.work() instanceof Run run
                                        ? run.expected().number()
                                        : 0))
                                .isPresent();
                default -> false;
            };
        }

        private void compare(ClusterState end) {
            if (stretch.size() < 2 || !Readiness.isComplete(end.progress())) {
                return;
            }
            var now = stretch.getLast().command().at();
            var rest = new Rehearsal(end, now, List.of());
            rest.settle();
            if (!rest.transitions().isEmpty()) {
                return;
            }
            var done = RehearsedSimulation.summary(end, now).resources();
            for (var entry : stretch) {
                var rehearsal = new Rehearsal(entry.after(), entry.command().at(), List.of());
                rehearsal.settle();
                var foreseen = RehearsedSimulation.summary(rehearsal.state(), now).resources();
                compared++;
                require(foreseen.equals(done),
                        () -> "after entry " + entry.index() + " the forecast was " + foreseen + ", "
                                + "not " + done);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "2+1", "2"})
    void theForecastIsWhatTheClusterThenDoes(String shape) {
        var invariant = new ForecastHolds();
        var broken = new ArrayList<String>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            var scenario = Scenario.draw(seed, ClusterShape.of(shape).orElseThrow());
            invariant.stretch.clear();
            var violation = ScenarioRunner.run(scenario, new Seams(), List.of(invariant), Trace.Reader.NOBODY)
                    .violation();
            if (violation.isPresent()) {
                broken.add("seed " + seed + ": " + violation.get().getMessage());
            }
        }

        assertThat(broken).isEmpty();
        assertThat(invariant.compared).isGreaterThan(SEEDS);
    }
}
