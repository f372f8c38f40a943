package org.quorate.benchmark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.quorate.benchmark.TimedCommand.Took;

/**
 * Runs two programs alternately, so that other load affects both alike.
 *
 * @param first the times of the first; empty if it is missing or fails
 * @param second the same for the second
 */
record AlternatingRuns(List<Took> first, List<Took> second) {

    private static final int RUNS = 7;
    /** No new run starts after this time. */
    private static final int ENOUGH_SECONDS = 25;

    static AlternatingRuns of(Optional<TimedCommand> first,
            Optional<TimedCommand> second) throws IOException {
        var duel = new AlternatingRuns(new ArrayList<>(), new ArrayList<>());
        var began = System.nanoTime();
        for (var i = 0; i < RUNS && System.nanoTime() - began < 1e9 * ENOUGH_SECONDS; i++) {
            run(first, duel.first);
            run(second, duel.second);
        }
        return duel;
    }

    private static void run(Optional<TimedCommand> command, List<Took> times) throws IOException {
        if (command.isPresent()) {
            command.get().run().ifPresent(times::add);
        }
    }

    /** The minimum and the median, in milliseconds; empty without measurements. */
    static Optional<double[]> leastAndMedian(List<Took> times, ToDoubleFunction<Took> which) {
        var sorted = times.stream().mapToDouble(which).sorted().toArray();
        return sorted.length == 0
                ? Optional.empty()
                : Optional.of(new double[]{sorted[0], sorted[sorted.length / 2]});
    }
}
