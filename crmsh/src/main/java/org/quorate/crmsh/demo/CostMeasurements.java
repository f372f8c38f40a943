package org.quorate.crmsh.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.ApiClient;
import org.quorate.crmsh.client.CallResult;

/** Measures the duration of commands and commits, and the daemons' resource use when idle. */
final class CostMeasurements {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration IDLE = Duration.ofSeconds(60);
    private static final int COMMITS = 100;

    private final MeasurementTable table;
    private final Stage stage;
    private final int runs;

    CostMeasurements(MeasurementTable table, Stage stage, int runs) {
        this.table = table;
        this.stage = stage;
        this.runs = runs;
    }

    void commands() throws IOException {
        var node = stage.bystander();
        var samples = Samples.none();
        for (var run = 0; run < runs + 1; run++) {
            var builder = new ProcessBuilder(stage.cluster().home().resolve("bin/crm").toString(), "status")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD);
            builder.environment().put("QUORATE_SOCKET", stage.cluster().socket(node).toString());
            var begun = System.nanoTime();
            var process = builder.start();
            try {
                if (process.waitFor() != 0) {
                    throw new IOException("crm status exited with " + process.exitValue());
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new java.io.InterruptedIOException("interrupted");
            }
            // The first run is discarded, because it reads from disk.
            samples = run == 0 ? samples : samples.and(Duration.ofNanos(System.nanoTime() - begun));
        }
        table.print("`crm status`: wall time", samples);
    }

    void commits() throws IOException {
        var node = stage.bystander();
        var samples = Samples.none();
        try (var api = new ApiClient(stage.cluster().socket(node))) {
            for (var run = 0; run < COMMITS; run++) {
                var edit = Json.object().put("edit", "set-node-attribute").put("node", node.name())
                        .put("name", "measured").put("value", Integer.toString(run)).done();
                var body = Json.object().put("key", UUID.randomUUID().toString())
                        .put("edits", new Json.Arr(List.of(edit))).done();
                var begun = System.nanoTime();
                if (!(api.post("/v1/edit", body, LIMIT) instanceof CallResult.Done)) {
                    throw new IOException("a configuration change was refused");
                }
                samples = samples.and(Duration.ofNanos(System.nanoTime() - begun));
            }
        }
        table.print("commit of a configuration change", samples);
    }

    /** Measures one idle minute. The cluster must be settled. */
    void idle() throws IOException {
        var active = stage.active();
        var before = figures();
        var folders = dataFolders();
        var until = System.nanoTime() + IDLE.toNanos();
        stage.await("a minute is over", IDLE.plusSeconds(5), () -> System.nanoTime() >= until);
        var after = figures();
        var seconds = IDLE.toMillis() / 1000.0;
        after.forEach((name, figures) -> {
            var was = before.getOrDefault(name, figures);
            var node = name + (name.equals(active.name()) ? ", active" : "") + (name.equals(stage.view().dc())
                    ? ", leads"
                    : "");
            table.print("memory of a daemon (" + node + ")",
                    String.format(Locale.ROOT, "%.0f MiB PSS", figures.pssKib() / 1024.0));
            table.print("idle CPU of a daemon (" + node + ")", String.format(Locale.ROOT,
                    "%.2f %% of a core, its agents %.2f %%",
                    figures.cpu().minus(was.cpu()).toMillis() / seconds / 10,
                    figures.childrenCpu().minus(was.childrenCpu()).toMillis() / seconds / 10));
            table.print("written in a minute (" + node + ")",
                    figures.writtenBytes() - was.writtenBytes() + " bytes");
        });
        table.print("files under the data folders changed in a minute",
                Long.toString(dataFolders().entrySet().stream()
                        .filter(entry -> !entry.getValue().equals(folders.get(entry.getKey()))).count()));
    }

    private SortedMap<String, ProcessFigures> figures() throws IOException {
        var figures = new TreeMap<String, ProcessFigures>();
        for (var node : stage.lab().nodes()) {
            figures.put(node.name(), ProcessFigures.of(stage.cluster().daemon(node).pid()));
        }
        return figures;
    }

    /** Maps every file in the data folders to its size and modification time. */
    private SortedMap<String, String> dataFolders() throws IOException {
        var files = new TreeMap<String, String>();
        for (var node : stage.lab().nodes()) {
            var folder = node.seenFromHere(stage.cluster().folder(node).resolve("data"));
            try (var all = Files.walk(folder)) {
                for (var file : all.filter(Files::isRegularFile).toList()) {
                    files.put(file.toString(), Files.size(file) + " " + Files.getLastModifiedTime(file));
                }
            }
        }
        return files;
    }
}
