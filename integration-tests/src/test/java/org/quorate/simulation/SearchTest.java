package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;

/** An end-to-end test with a planted bug: a failing seed is shrunk and printed with its replay command. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class SearchTest {

    private static final Pattern LEAST = Pattern.compile("least: (\\d+) of (\\d+) troubles");
    private static final int MOST_SEEDS = 400;

    /** A scenario with enough troubles that some of them cannot matter. */
    private static long failingSeed() {
        return LongStream.rangeClosed(1, MOST_SEEDS).filter(seed -> {
            var scenario = Scenario.draw(seed, ClusterShape.THREE);
            return scenario.troubles().size() >= 5 && SimulatedCib.PLAIN.contains(scenario.cib())
                    && ScenarioRunner
                            .run(scenario, new PlantedInState.InFlightForgotten(), Trace.Reader.NOBODY)
                            .violation()
                            .isPresent();
        }).findFirst().orElseThrow();
    }

    private static List<String> linesOf(Search search, ByteArrayOutputStream out)
            throws InterruptedException {
        assertThat(search.run()).isEqualTo(1);
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void aFailingSeedIsMinimizedAndReported() throws InterruptedException {
        long seed = failingSeed();
        var out = new ByteArrayOutputStream();
        var search = new Search(SearchOptions.parse("--seeds", "1", "--from", "" + seed, "--nodes", "3"),
                new PrintStream(out, true, StandardCharsets.UTF_8), PlantedInState.InFlightForgotten::new);

        var lines = linesOf(search, out);

        var head = lines.stream().filter(line -> line.startsWith("== seed " + seed + ": ")).findFirst();
        assertThat(head).as("%s", lines).isPresent();
        assertThat(lines).contains("replay: ./verify --replay " + seed + " --nodes 3");
        var least = lines.stream().map(LEAST::matcher).filter(matcher -> matcher.matches()).findFirst()
                .orElseThrow();
        int left = Integer.parseInt(least.group(1));
        assertThat(left).isLessThan(Integer.parseInt(least.group(2)));
        var story = lines.subList(lines.indexOf(least.group()) + 1, lines.size());
        assertThat(story).filteredOn(line -> line.startsWith("story: ") && line.contains("[at="))
                .hasSize(left);
        assertThat(story).anyMatch(line -> line.matches("it fails in \\d+ of 20 other timings"));
        var invariant = head.orElseThrow().split(": ", 3)[1];
        assertThat(story.getLast()).as("what is left still fails").contains("!!   " + invariant + ": ");
        assertThat(story).as("the story of what is left").hasSizeGreaterThan(50);
        assertThat(story.stream().filter(line -> line.contains(" !!   ") && line.contains("[at=")))
                .hasSize(left);
    }
}
