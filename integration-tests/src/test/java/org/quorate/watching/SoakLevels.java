package org.quorate.watching;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/** What the daemons use in the course of a soak. Each figure is that of the node that uses most. */
final class SoakLevels {

    /**
     * @param script prints the figure; it runs in the folder of the settings, and $1 is the daemon's pid
     * @param limit up to this it may grow: its stated limit, or what an idle daemon may have
     */
    private record Measure(String name, String script, long limit) {}

    private static final List<Measure> MEASURES = List.of(
            // Only the heap lies below 4 GiB. A tool that counts live objects would collect, and hide growth.
            new Measure("heap, KiB", "awk '/^[0-9a-f]+-/ {low = index($1, \"-\") == 9}"
                    + " low && /^Rss:/ {sum += $2} END {print sum}' /proc/$1/smaps", 0),
            new Measure("private memory, KiB", "awk '/^RssAnon/ {print $2}' /proc/$1/status", 0),
            new Measure("threads", "ls /proc/$1/task | wc -l", 0),
            new Measure("open files", "ls /proc/$1/fd | wc -l", 0),
            new Measure("files in the run folder", "find /run/quorate | wc -l", 64),
            new Measure("run folder, KiB", "du -sk --exclude='guardian.log*' /run/quorate | cut -f 1", 256),
            new Measure("guardian's log, KiB", "du -ck /run/quorate/guardian.log* | tail -n 1 | cut -f 1",
                    2 * 1024),
            new Measure("control groups", "find /sys/fs/cgroup -type d | wc -l", 16),
            new Measure("replicated log, KiB", "du -sk --exclude=history data | cut -f 1", 0),
            new Measure("history, KiB", "du -sk data/history | cut -f 1", 64 * 1024),
            new Measure("log files, KiB", "du -ck ../quorated.log* | tail -n 1 | cut -f 1", 61 * 1024));

    /** A level may vary by this factor between the second and the last quarter of the run. */
    private static final double VARIATION = 1.2;

    private final List<String> rows = new ArrayList<>();
    private final List<List<Long>> samples = new ArrayList<>();

    void sample(ClusterUnderTest test, Duration after, int rounds) throws IOException {
        var figures = new ArrayList<Long>();
        for (var measure : MEASURES) {
            long most = 0;
            for (var node : test.lab().nodes()) {
                most = Math.max(most, read(test, node, measure));
            }
            figures.add(most);
        }
        samples.add(figures);
        rows.add("| " + after.toMinutes() + " | " + rounds + " | "
                + String.join(" | ", figures.stream().map(String::valueOf).toList()) + " |");
    }

    private static long read(ClusterUnderTest test, LabNode node, Measure measure) throws IOException {
        var output = node.exec(List.of("sh", "-c", "cd \"$0\" && " + measure.script(),
                test.cluster().folder(node).toString(), daemonPid(test, node)), ClusterUnderTest.START);
        // A file may vanish while it is counted, and the tool then complains before its figure.
        var figure = output.text().lines().toList();
        assertThat(figure).as("%s on %s", measure.name(), node.name()).last().asString().matches("\\d+");
        return Long.parseLong(figure.getLast());
    }

    /** The pid as the node sees it. */
    private static String daemonPid(ClusterUnderTest test, LabNode node) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + test.cluster().daemon(node).pid() + "/status")).stream()
                .filter(line -> line.startsWith("NSpid:"))
                .map(line -> line.substring(line.lastIndexOf('\t') + 1))
                .findFirst().orElseThrow();
    }

    List<String> table() {
        var table = new ArrayList<>(List.of(
                "| minutes | rounds | " + String.join(" | ", MEASURES.stream().map(Measure::name).toList())
                        + " |",
                "|---".repeat(MEASURES.size() + 2) + "|"));
        table.addAll(rows);
        return table;
    }

    /** The measures that are above their limit in the last quarter, and higher than in the second. */
    List<String> stillGrowing() {
        return IntStream.range(0, MEASURES.size())
                .filter(column -> most(column, 4) > Math.max((double) MEASURES.get(column).limit(),
                        VARIATION * most(column, 2)))
                .mapToObj(column -> MEASURES.get(column).name()).toList();
    }

    private long most(int column, int quarter) {
        return samples.subList(samples.size() * (quarter - 1) / 4, samples.size() * quarter / 4).stream()
                .mapToLong(figures -> figures.get(column)).max().orElseThrow();
    }
}
