package org.quorate.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.WitnessDraw;

/**
 * The command line options of the search.
 *
 * @param replay whether to print the trace of one seed, whatever its result
 * @param migratingOneIn every seed that this divides has live migration and extra moves; zero for none
 * @param witnessedOneIn the same for a witness
 * @param limit no new seed starts after this time; zero for no limit
 */
record SearchOptions(long seeds, long from, List<ClusterShape> shapes, Duration limit, boolean replay,
        int threads, int migratingOneIn, int witnessedOneIn) {

    static final String USAGE = "(--seeds N | --minutes M) [--from SEED] [--nodes 2|3|5|7|2+1]"
            + " | --replay SEED --nodes SHAPE; each with [--migrating N] [--witness N]";

    SearchOptions {
        shapes = List.copyOf(shapes);
    }

    /** @throws IllegalArgumentException with a message for the user */
    static SearchOptions parse(String... arguments) {
        long seeds = 2000;
        long from = 1;
        var shapes = new ArrayList<ClusterShape>();
        var limit = Duration.ZERO;
        boolean replay = false;
        int migrating = 0;
        int witnessed = 0;
        int threads = Runtime.getRuntime().availableProcessors();
        for (int i = 0; i < arguments.length; i += 2) {
            var value = i + 1 < arguments.length ? arguments[i + 1] : "";
            switch (arguments[i]) {
                case "--seeds" -> seeds = number(arguments[i], value);
                case "--from" -> from = number(arguments[i], value);
                case "--threads" -> threads = (int) number(arguments[i], value);
                case "--migrating" ->
                    migrating = (int) Math.min(number(arguments[i], value), Integer.MAX_VALUE);
                case "--witness" ->
                    witnessed = (int) Math.min(number(arguments[i], value), Integer.MAX_VALUE);
                case "--nodes" -> shapes.add(ClusterShape.of(value).orElseThrow(
                        () -> new IllegalArgumentException(
                                "--nodes is one of 2, 3, 5, 7 and 2+1, not '" + value + "'")));
                case "--minutes" -> {
                    limit = Duration.ofMinutes(number(arguments[i], value));
                    seeds = Long.MAX_VALUE;
                }
                case "--replay" -> {
                    from = number(arguments[i], value);
                    seeds = 1;
                    replay = true;
                }
                default -> throw new IllegalArgumentException("unknown option '" + arguments[i] + "'");
            }
        }
        return new SearchOptions(seeds, from,
                shapes.isEmpty() ? List.of(ClusterShape.THREE, ClusterShape.TWO_AND_ARBITER) : shapes,
                limit, replay, threads, migrating, witnessed);
    }

    private static long number(String option, String value) {
        try {
            long number = Long.parseLong(value);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a negative number.
        }
        throw new IllegalArgumentException(option + " needs a number, not '" + value + "'");
    }

    Scenario scenarioOf(long seed) {
        var scenario = Scenario.draw(seed, shapeOf(seed));
        var moving = isMigrating(seed) ? scenario.migrating() : scenario;
        return isWitnessed(seed) ? WitnessDraw.of(moving) : moving;
    }

    boolean isWitnessed(long seed) {
        return witnessedOneIn > 0 && seed % witnessedOneIn == 0;
    }

    boolean isMigrating(long seed) {
        return migratingOneIn > 0 && seed % migratingOneIn == 0;
    }

    /** Consecutive seeds cycle through the shapes. */
    ClusterShape shapeOf(long seed) {
        return shapes.get((int) (seed % shapes.size()));
    }
}
