package org.quorate.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.compare.EventGoal.Result;
import org.quorate.compare.EventOutcome.Fate;
import org.quorate.compare.Stack.Product;

class EventTableTest {

    private static final String BLACKOUT = "nginx: blackout of 3 s";
    private static final String POWER_LOSS = "nginx: power loss";

    private final List<EventLane> lanes = EventRounds.all().stream().flatMap(List::stream).toList();
    private final List<String> printed = new ArrayList<>();
    private final EventTable table = new EventTable(lanes, List.of(Product.values()), printed::add);

    private static EventOutcome outcome(int silenceMs, Fate fate, String... fenced) {
        return new EventOutcome(Duration.ofMillis(silenceMs), fate, List.of(fenced), List.of(),
                new LinkedHashMap<>());
    }

    private Result result(String title, EventOutcome ours) {
        table.add(title, Product.QUORATE, ours);
        table.add(title, Product.PACEMAKER, outcome(8000, Fate.KILLED));
        return result(title);
    }

    private Result result(String title) {
        return Stream.of(Result.FAILED, Result.LOST).filter(result -> table.titles(result).contains(title))
                .findFirst().orElse(Result.MET);
    }

    @Test
    void aHiccupMayCostHalfASecondMoreAndNothingElse() {
        assertThat(result(BLACKOUT, outcome(3500, Fate.SAME))).isEqualTo(Result.MET);
        assertThat(printed).containsExactly("| nginx: blackout of 3 s | 3.50 s, same process | 8.00 s, killed"
                + " | untouched, at most 3.50 s: met |");
        assertThat(result(BLACKOUT, outcome(3501, Fate.SAME))).isEqualTo(Result.LOST);
        assertThat(result(BLACKOUT, outcome(3000, Fate.ENDED))).isEqualTo(Result.FAILED);
        assertThat(result(BLACKOUT, outcome(3000, Fate.SAME, "n2"))).isEqualTo(Result.FAILED);
    }

    @Test
    void aPowerLossIsJudgedBesidePacemakers() {
        assertThat(result(POWER_LOSS, outcome(790, Fate.KILLED))).isEqualTo(Result.MET);
        assertThat(result(POWER_LOSS, outcome(810, Fate.KILLED))).isEqualTo(Result.LOST);
    }

    @ParameterizedTest
    @CsvSource({"75, 1.0, met, met", "76, 1.0, **lost**, met", "75, 1.01, met, **lost**"})
    void anIdleNodeHasTwoBudgets(double mebibytes, double percent, String memory, String processor) {
        var title = "nginx: " + IdleCost.NAME;
        table.add(title, Product.QUORATE, idle(mebibytes, percent));
        table.add(title, Product.PACEMAKER, idle(100, 0.5));

        assertThat(printed.getFirst()).endsWith("| untouched: met; 0.75 of the memory: " + memory
                + "; twice the processor: " + processor + " |");
        assertThat(result(title)).isEqualTo(memory.equals(processor) ? Result.MET : Result.LOST);
    }

    @ParameterizedTest
    @CsvSource({"all nodes start cold, " + StartEvents.SERVED + ", 25",
            "1000 more resources are loaded, " + StartEvents.ALL_RUN + ", 10"})
    void aStartMayTakeAShareOfPacemakersTime(String event, String figure, int percent) {
        var title = "nginx: " + event;
        table.add(title, Product.PACEMAKER, started(9000, figure, 100));

        table.add(title, Product.QUORATE, started(1000, figure, percent));
        assertThat(result(title)).isEqualTo(Result.MET);
        table.add(title, Product.QUORATE, started(1000, figure, percent + 1));
        assertThat(result(title)).isEqualTo(Result.LOST);
        table.add(title, Product.QUORATE, started(1000, "something else", 1));
        assertThat(result(title)).isEqualTo(Result.LOST);
    }

    @Test
    void aLateElectionIsLostAndAnEventThatWasNotPlayedFails() {
        var title = "nginx: the switch returns after 6 s";

        assertThat(result(title)).isEqualTo(Result.FAILED);
        assertThat(result(title, started(6000, "a DC after", 2))).isEqualTo(Result.MET);
        assertThat(result(title, started(6000, "a DC after", 3))).isEqualTo(Result.LOST);
    }

    @Test
    void withoutPacemakerNoBudgetCounts() {
        var title = "nginx: " + IdleCost.NAME;

        table.add(title, Product.QUORATE, idle(1000, 50));

        assertThat(result(title)).isEqualTo(Result.MET);
    }

    private static EventOutcome started(int silenceMs, String figure, int seconds) {
        return new EventOutcome(Duration.ofMillis(silenceMs), Fate.SAME, List.of(), List.of(),
                new LinkedHashMap<>(Map.of(figure, Figure.of(Duration.ofSeconds(seconds)))));
    }

    private static EventOutcome idle(double mebibytes, double percent) {
        var costs = List.of(new IdleCost.OfNode(percent, mebibytes));
        return new EventOutcome(null, Fate.SAME, List.of(), List.of(), new LinkedHashMap<>(Map.of(
                IdleCost.MEMORY, IdleCost.memory(costs), IdleCost.PROCESSOR, IdleCost.processor(costs))));
    }

    @Test
    void runsGiveTheMedianSilenceAndHideNoFailure() {
        var runs = EventOutcome.of(
                List.of(outcome(100, Fate.SAME), EventOutcome.failed("no start"), outcome(300, Fate.SAME)));

        assertThat(runs.words()).isEqualTo("0.30 s, not measured, no start");
        assertThat(result(POWER_LOSS, runs)).isEqualTo(Result.FAILED);
    }

    @Test
    void wordsSelectWholeWordsOfTitles() {
        assertThat(lanes.stream().map(lane -> lane.only("database blackout 3, nginx power"))
                .flatMap(lane -> lane.events().stream().map(lane::title)))
                .containsExactly(POWER_LOSS,
                        "nginx: power loss of a serving DC", "database on a pair: blackout of 3 s",
                        "database: blackout of 3 s");
    }

    @Test
    void titlesAreUniqueAndEveryHeadlineHasItsEvent(@TempDir Path folder) throws IOException {
        assertThat(lanes.stream().flatMap(lane -> lane.events().stream().map(lane::title)))
                .doesNotHaveDuplicates();
        table.add(POWER_LOSS, Product.QUORATE, outcome(640, Fate.KILLED));

        table.writeTo(folder);

        assertThat(folder.resolve("headlines.md")).content().contains("their node dies | 0.64 s |");
    }
}
