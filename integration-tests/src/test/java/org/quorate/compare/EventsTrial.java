package org.quorate.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.compare.Stack.Product;
import org.quorate.faults.ProgressPrinter;

/** {@code ./verify --compare events}. Its words are in the variable {@code QUORATE_COMPARE}. */
class EventsTrial {

    private static final Path RESULTS = Path.of("../target/compare").toAbsolutePath().normalize();
    private static final String ALONE = "(?i)\\bquorate\\b";

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void noEventDoesHarm() throws IOException, InterruptedException, ExecutionException {
        var asked = System.getenv().getOrDefault("QUORATE_COMPARE", "");
        var words = asked.replaceAll(ALONE, "");
        var products = words.equals(asked) ? List.of(Product.values()) : List.of(Product.QUORATE);
        var rounds = EventRounds.all().stream().map(round -> round.stream().map(lane -> lane.only(words))
                .filter(lane -> !lane.events().isEmpty()).toList()).toList();
        var lanes = rounds.stream().flatMap(List::stream).toList();
        assertThat(lanes)
                .withFailMessage("no event has the words '%s'; docs/reference/evidence.md lists them",
                        words)
                .isNotEmpty();
        var folder = Files.createDirectories(RESULTS.resolve("events"));
        ProgressPrinter.say("Logs: " + folder + "\n\n" + EventTable.HEAD);
        var table = new EventTable(lanes, products, ProgressPrinter::say);

        for (var round : rounds) {
            var turns = round.stream().anyMatch(EventLane::takesTurns)
                    ? products.stream().map(List::of).toList()
                    : List.of(products);
            for (var turn : turns) {
                play(round.stream()
                        .flatMap(lane -> turn.stream().map(each -> new LaneRun(lane, each, folder)))
                        .toList(), table);
            }
        }

        if (asked.isBlank()) {
            table.writeTo(RESULTS);
        }
        ProgressPrinter.say("\nLost in speed or cost: " + table.titles(EventGoal.Result.LOST));
        assertThat(table.titles(EventGoal.Result.FAILED)).as("events that did harm").isEmpty();
    }

    /** No event begins while another cluster still starts, because that takes all processors. */
    private static void play(List<LaneRun> runs, EventTable table)
            throws InterruptedException, ExecutionException {
        try {
            sideBySide(runs.stream().<Callable<Object>>map(run -> run::cluster).toList());
            sideBySide(runs.stream().<Callable<Object>>map(run -> () -> {
                try (run) {
                    run.playAll(table);
                    return run;
                }
            }).toList());
        } finally {
            runs.forEach(LaneRun::close);
        }
    }

    private static void sideBySide(List<Callable<Object>> tasks)
            throws InterruptedException, ExecutionException {
        try (var threads = Executors.newCachedThreadPool()) {
            for (var task : threads.invokeAll(tasks)) {
                task.get();
            }
        }
    }
}
