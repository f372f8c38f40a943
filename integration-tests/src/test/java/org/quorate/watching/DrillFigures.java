package org.quorate.watching;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.lab.Output;

/** The drills of one example beside their forecasts, as rows in target/watching. Not thread-safe. */
public final class DrillFigures {

    /** Short outages vary by a factor of two or more, so their median needs more runs. */
    private static final long SHORT_MS = 200;
    private static final int RUNS_IF_SHORT = 11;

    private final String example;
    private final List<String> rows = new ArrayList<>();

    /** Runs {@code crm drill --json} on a whole cluster. */
    @FunctionalInterface
    public interface OneDrill {

        Output run() throws IOException;
    }

    public DrillFigures(String example) {
        this.example = example;
    }

    /** Adds a row: the medians in ms, how many outages were in their range, and then each run's times. */
    public void measure(String fault, int runs, OneDrill drill) throws IOException {
        var least = new ArrayList<Long>();
        var most = new ArrayList<Long>();
        var outages = new ArrayList<Long>();
        for (int run = 0; run < runs || (run < RUNS_IF_SHORT && median(outages) < SHORT_MS); run++) {
            var output = drill.run();
            assertThat(output.exit()).as("%s, %s: %s", example, fault, output.text()).isZero();
            var report = JsonAt.root(Json.read(output.text().getBytes(StandardCharsets.UTF_8)));
            least.add(report.field("forecastLeast").duration().toMillis());
            most.add(report.field("forecastMost").duration().toMillis());
            outages.add(report.field("outage").duration().toMillis());
        }
        long inside = IntStream.range(0, outages.size())
                .filter(run -> least.get(run) <= outages.get(run) && outages.get(run) <= most.get(run))
                .count();
        rows.add("%-18s %-8s forecast %5d to %5d  measured %5d  %d of %d inside  %s %s %s".formatted(example,
                fault, median(least), median(most), median(outages), inside, outages.size(), least, most,
                outages));
        Files.write(WatchedCluster.result("drills-" + example + ".txt"), rows);
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
