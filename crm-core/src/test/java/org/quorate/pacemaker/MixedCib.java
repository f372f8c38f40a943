package org.quorate.pacemaker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.api.control.AgentXml;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;

/** A CIB with resources of all kinds and states, on which our commands and the installed ones can be run. */
record MixedCib(Path file) {

    record Printed(int exit, String out, String error) {}

    static MixedCib in(Path folder) throws IOException {
        var file = folder.resolve("cib.xml");
        try (var in = Objects.requireNonNull(MixedCib.class.getResourceAsStream("mixed.xml"))) {
            Files.copy(in, file);
        }
        return new MixedCib(file);
    }

    ToolStep.Says ours(String line) throws IOException {
        var words = List.of(line.split(" ", -1));
        var call = new Invocation(words.getFirst(), words.subList(1, words.size()),
                new TreeMap<>(Map.of("CIB_file", "cib")),
                new TreeMap<>(Map.of("cib", Files.readString(file))));
        var cluster = new LocalCluster(ClusterState.EMPTY, new NodeName("n1"), "", LocalCluster.Quorum.HELD,
                Set.of(), Instant.now());
        return (ToolStep.Says) Tools.run(call, cluster, Surroundings.none(ZoneOffset.UTC, new AgentXml()));
    }

    Printed installed(String line) throws IOException, InterruptedException {
        var errors = file.resolveSibling("errors");
        var builder = new ProcessBuilder(line.split(" ", -1)).redirectError(errors.toFile());
        builder.environment().putAll(Map.of("CIB_file", file.toString(), "TZ", "UTC"));
        var process = builder.start();
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Printed(process.waitFor(), out, Files.readString(errors));
    }
}
