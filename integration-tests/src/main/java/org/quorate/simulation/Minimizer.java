package org.quorate.simulation;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.quorate.simulation.ScenarioRunner.Result;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.Trouble;

/** Shrinks a failing scenario by removing each trouble and setting that the failure does not need. */
final class Minimizer {

    static final int TIMINGS = 20;

    private static final List<UnaryOperator<Scenario>> SIMPLIFICATIONS = List.of(Scenario::withoutDrift,
            scenario -> scenario.with(GraceSetup.DEFAULT), scenario -> scenario.with(FencingSetup.NONE));
    /** The limit of simulation runs. */
    private static final int MOST_RUNS = 400;

    private final Function<Scenario, Result> run;
    private int runs;

    Minimizer(Function<Scenario, Result> run) {
        this.run = run;
    }

    /** The smallest scenario found that breaks the same invariant. */
    Result minimize(Result failing) {
        var best = failing;
        for (boolean smaller = true; smaller && runs < MOST_RUNS;) {
            smaller = false;
            for (int i = best.scenario().troubles().size() - 1; i >= 0 && runs < MOST_RUNS; i--) {
                var tried = tried(best.scenario().without(i));
                if (tried.broken().equals(failing.broken())) {
                    best = tried;
                    smaller = true;
                }
            }
        }
        return shorter(plainer(best));
    }

    private Result plainer(Result failing) {
        var best = failing;
        for (var simplification : SIMPLIFICATIONS) {
            var tried = tried(simplification.apply(best.scenario()));
            if (tried.broken().equals(failing.broken())) {
                best = tried;
            }
        }
        return best;
    }

    /** In how many of {@link #TIMINGS} runs with other delays and dice the same invariant breaks. */
    long repeats(Result failing) {
        return LongStream.rangeClosed(1, TIMINGS)
                .mapToObj(seed -> run.apply(failing.scenario().timedBy(seed)))
                .filter(result -> result.broken().equals(failing.broken())).count();
    }

    private Result shorter(Result best) {
        var scenario = best.scenario();
        long last = scenario.troubles().stream().mapToLong(Trouble::at).max().orElse(0);
        long chaos = Math.max(0, Math.max(last, 0) + 1_000_000_000L - Scenario.BOOT);
        if (chaos >= scenario.chaos().toNanos()) {
            return best;
        }
        var tried = tried(scenario.lasting(Duration.ofNanos(chaos)));
        return tried.broken().equals(best.broken()) ? tried : best;
    }

    private Result tried(Scenario scenario) {
        runs++;
        return run.apply(scenario);
    }
}
