package org.quorate.executor.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.executor.tracking.Doubt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps what only the start of an instance has shown, for the next daemon. */
final class InstanceNotes {

    private static final Logger LOG = LoggerFactory.getLogger(InstanceNotes.class);

    /** Has a file of two lines for each instance that a kill does not end. */
    private final Path doubts;
    /** Has an empty file for each instance that may run without a process. */
    private final Path processless;

    InstanceNotes(Path run) throws IOException {
        doubts = Files.createDirectories(run.resolve("doubts"));
        processless = Files.createDirectories(run.resolve("processless"));
    }

    Optional<Doubt> doubt(String resource) {
        var note = doubts.resolve(resource);
        try {
            var lines = note.toFile().exists() ? Files.readAllLines(note) : List.<String>of();
            return lines.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Doubt(lines.getFirst(), lines.getLast()));
        } catch (IOException e) {
            return Optional.of(Doubt.untilRestarted(note + " cannot be read", resource));
        }
    }

    void note(String resource, Doubt doubt) {
        write(doubts.resolve(resource), List.of(doubt.why(), doubt.remedy()));
    }

    boolean isProcessless(String resource) {
        return processless.resolve(resource).toFile().exists();
    }

    void setProcessless(String resource, boolean is) {
        if (is) {
            write(processless.resolve(resource), List.of());
        } else {
            AgentOutput.delete(processless.resolve(resource));
        }
    }

    void forget(String resource) {
        List.of(doubts, processless).forEach(folder -> AgentOutput.delete(folder.resolve(resource)));
    }

    private static void write(Path note, List<String> lines) {
        try {
            GuardianNotes.write(note, lines);
        } catch (IOException e) {
            LOG.error("cannot write {}: {}", note, e.getMessage());
        }
    }
}
