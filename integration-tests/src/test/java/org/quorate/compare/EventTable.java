package org.quorate.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.compare.Stack.Product;

/** Collects outcomes, and prints each row when it is complete. Thread-safe. */
final class EventTable {

    static final String HEAD = "| event | Quorate | Pacemaker | goal |\n|---|---|---|---|";

    private record Row(String title, ComparedEvent event, Map<Product, EventOutcome> outcomes) {

        EventGoal.Result judge(EventGoal goal) {
            return goal.judge(outcomes.get(Product.QUORATE), outcomes.get(Product.PACEMAKER));
        }

        String cells(Function<EventOutcome, String> words) {
            var cells = new StringBuilder();
            for (var product : Product.values()) {
                cells.append(
                        Optional.ofNullable(outcomes.get(product)).map(words).orElse("").replace('|', '/'))
                        .append(" | ");
            }
            return cells.toString().strip();
        }

        String line() {
            return "| %s%s | %s %s |".formatted(title,
                    event.runs() == 1 ? "" : " (" + event.runs() + " runs)",
                    cells(EventOutcome::words), verdicts());
        }

        /** The budgets need both products. */
        Stream<EventGoal> goals() {
            return Stream.concat(Stream.of(event.goal()),
                    event.budgets().stream().filter(_ -> outcomes.containsKey(Product.PACEMAKER)));
        }

        private String verdicts() {
            return goals().map(goal -> goal.words() + ": " + judge(goal).words())
                    .collect(Collectors.joining("; "));
        }
    }

    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final List<Product> products;
    private final Consumer<String> printer;

    EventTable(List<EventLane> lanes, List<Product> products, Consumer<String> printer) {
        this.products = List.copyOf(products);
        this.printer = printer;
        for (var service : ComparedService.values()) {
            lanes.stream().filter(lane -> lane.service() == service)
                    .forEach(lane -> lane.events().forEach(event -> rows.put(lane.title(event),
                            new Row(lane.title(event), event, new EnumMap<>(Product.class)))));
        }
    }

    synchronized void add(String title, Product product, EventOutcome outcome) {
        var row = row(title).orElseThrow();
        row.outcomes().put(product, outcome);
        if (row.outcomes().size() == products.size()) {
            printer.accept(row.line());
        }
    }

    private Optional<Row> row(String title) {
        return Optional.ofNullable(rows.get(title));
    }

    /** The titles of the events in which the goal or a budget has this result. */
    synchronized List<String> titles(EventGoal.Result result) {
        return rows.values().stream().filter(row -> row.goals().map(row::judge).anyMatch(result::equals))
                .map(Row::title).toList();
    }

    /** Writes the whole table, and README's excerpt, for {@code bin/release}. */
    synchronized void writeTo(Path folder) throws IOException {
        var lines = new ArrayList<>(List.of(HEAD));
        rows.values().forEach(row -> lines.add(row.line()));
        Files.write(folder.resolve("events.md"), lines);
        Files.write(folder.resolve("headlines.md"), headlines());
    }

    private List<String> headlines() {
        Function<EventOutcome, String> silence = outcome -> Optional.ofNullable(outcome.silence())
                .map(EventOutcome::seconds).orElse("not measured");
        return List.of(
                "| default settings, Debian's agents, two cores ([tables](docs/reference/evidence.md))"
                        + " | Quorate | Pacemaker |",
                "|---|---|---|",
                headline("outage of an address and nginx when their node dies",
                        "nginx: " + OutageEvents.POWER_LOSS,
                        silence),
                headline("the same for MariaDB, with fencing", "database: " + OutageEvents.POWER_LOSS,
                        silence),
                headline("nginx in a blackout of 6 s", "nginx: blackout of 6 s", EventOutcome::words),
                headline("MariaDB in a blackout of 30 s", "database: blackout of 30 s", EventOutcome::words),
                headline("nginx when the two other nodes stand still for 3 s",
                        "nginx: the two others pause for 3 s", EventOutcome::words),
                headline("nginx when its cable is out for 0.4 s", "nginx: its cable is out for 0.4 s",
                        EventOutcome::words),
                headline("planned move of nginx, whose agent sleeps a second",
                        "nginx: " + OutageEvents.PLANNED_MOVE,
                        silence),
                headline("planned move of MariaDB", "database: " + OutageEvents.PLANNED_MOVE, silence),
                headline("MariaDB when its node dies and the fence device refuses for 30 s",
                        "database: power loss, and the fence device refuses for 30 s", silence),
                headline("`crm status`, beside `crm_mon -1`", "nginx: " + IdleCost.NAME,
                        outcome -> outcome.figure(IdleCost.STATUS).words()),
                headline("memory per node", "nginx: " + IdleCost.NAME,
                        outcome -> outcome.figure(IdleCost.MEMORY).words()),
                headline("idle processor time, share of a core", "nginx: " + IdleCost.NAME,
                        outcome -> outcome.figure(IdleCost.PROCESSOR).words()));
    }

    private String headline(String label, String title, Function<EventOutcome, String> words) {
        return "| " + label + " | " + row(title).orElseThrow().cells(words);
    }
}
