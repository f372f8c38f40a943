package org.quorate.faults;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.quorate.crmsh.lab.LabNode;

/** The at-most-one resource of these tests: a process that only records that it is running. */
final class Canary {

    static final String NAME = "canary";

    private static final String SCRIPT = "canary.pl";
    private static final String TRACE = "canary.trace";

    private Canary() {}

    /** Installs the program on a node and deletes its old trace. */
    static void install(LabNode node) throws IOException {
        try (var script = Canary.class.getResourceAsStream(SCRIPT)) {
            if (script == null) {
                throw new IOException(SCRIPT + " is missing");
            }
            Files.writeString(node.seenFromHere(node.disk().resolve(SCRIPT)),
                    new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
        Files.deleteIfExists(trace(node));
    }

    /** Empties the trace. A running canary keeps writing to it. */
    static void forget(LabNode node) throws IOException {
        if (Files.exists(trace(node))) {
            Files.write(trace(node), new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
        }
    }

    /** The {@code crm} arguments that define the canary. */
    static String[] definition(LabNode anyNode) {
        var disk = anyNode.disk();
        return new String[]{"configure", "primitive", NAME, "ocf:quorate:anything", "params",
                "binfile=/usr/bin/perl", "cmdline_options=" + disk.resolve(SCRIPT) + " "
                        + disk.resolve(TRACE) + " " + NAME + " 3",
                "op", "monitor", "interval=500ms", "meta", "migration-threshold=1000000"};
    }

    private static Path trace(LabNode node) {
        return node.seenFromHere(node.disk().resolve(TRACE));
    }

    /** The periods in which the canary ran on a node. A pause of over 2 s ends one. */
    static List<Running> runs(LabNode node) throws IOException {
        return Files.exists(trace(node))
                ? Running.of(Sign.read(Files.readString(trace(node))), PAUSED)
                : List.of();
    }

    /** Longer than any process stall in these tests. */
    private static final Duration PAUSED = Duration.ofSeconds(2);
}
