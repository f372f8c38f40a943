package org.quorate.crmsh.commands.history;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.hosts.RemoteShell;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.history.LogExcerpt;
import org.quorate.status.ClusterStatus;

/** Collects one node's own files for a report: its log, its settings and its view of the cluster. */
record NodeFiles(Session session, ReportOptions options) {

    static final String LOG = "quorated.log";

    /** The files by name, and why any are absent. One node prints this for another. */
    record Found(SortedMap<String, String> files, List<String> missing) {}

    Found local() {
        var files = new TreeMap<String, String>();
        var missing = new ArrayList<String>();
        var sources = new TreeMap<>(
                Map.of(LOG, session.place().log(), "quorated.conf", session.place().settings()));
        options.all("E")
                .forEach(name -> sources.put("extra-" + name.replaceAll("[^\\w.-]", "_"), Path.of(name)));
        if (session.api().tryGet("/v1/status", PastQueries.LIMIT) instanceof CallResult.Done(var status)) {
            files.put("status.txt", PastQueries.status(status) + "\n");
            var log = status.as(ClusterStatus.class).source().logFile();
            if (!log.isEmpty()) {
                sources.put(LOG, Path.of(log));
            }
        }
        if (session.api().tryGet("/v1/metrics", PastQueries.LIMIT) instanceof CallResult.Done(var metrics)) {
            files.put("metrics.json", metrics.value().line() + "\n");
        }
        files.put("system.txt", Stream.of("os.name", "os.version", "os.arch", "java.version")
                .map(name -> name + ": " + System.getProperty(name) + "\n").collect(Collectors.joining())
                + "processors: " + Runtime.getRuntime().availableProcessors() + "\nclock: " + Instant.now()
                + "\n");
        sources.values().removeIf(path -> options.all("e").contains(path.toString()));
        sources.forEach((name, path) -> {
            try {
                files.put(name, LogExcerpt.of(path, options.from(), options.until()));
            } catch (IOException e) {
                missing.add(String.valueOf(e.getMessage()));
            }
        });
        return new Found(files, missing);
    }

    /** Collects the files of another node. An option for ssh asks for that way. */
    Found of(String node) throws IOException {
        var words = new ArrayList<>(List.of("report", "--" + ReportOptions.NODE_FILES, "-f",
                options.from().toString(), "-t", options.until().toString()));
        for (var option : List.of("E", "e")) {
            options.all(option).forEach(file -> words.addAll(List.of("-" + option, file)));
        }
        var ssh = new ArrayList<String>();

        for (var word : options.words("X")) {
            // crmsh accepts Name=value; its older versions accept raw ssh options.
            boolean isBare = word.matches("\\w+=.*") && (ssh.isEmpty() || !ssh.getLast().equals("-o"));
            ssh.add(isBare ? "-o" + word : word);
        }
        var hosts = new Hosts(session, ssh);
        var login = options.has("u") ? options.all("u").getLast() + "@" + node : node;
        var command = words.toArray(String[]::new);
        var finished = login.equals(node) && ssh.isEmpty()
                ? new RemoteShell(session, hosts, session.options().limit()).ask(node, command)
                : hosts.run(login, hosts.crm(command));
        if (finished.exit() != 0) {
            throw new IOException("ssh exited with " + finished.exit() + ": " + finished.error().strip());
        }
        try {
            return JsonAt.root(Json.read(finished.bytes())).as(Found.class);
        } catch (CodecException e) {
            throw new IOException("its answer is not understood: " + e.getMessage(), e);
        }
    }
}
