package org.quorate.executor.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.model.ResourceId;

/**
 * An empty file for each resource, from before it is frozen until it is resumed or killed. The guardian
 * writes them, so nothing is cached.
 */
public record PauseRecords(Path folder) {

    public static PauseRecords in(Path run) throws IOException {
        return new PauseRecords(Files.createDirectories(run.resolve("paused")));
    }

    boolean has(String resource) {
        return folder.resolve(resource).toFile().exists();
    }

    Set<ResourceId> all() throws IOException {
        return GuardianNotes.list(folder).stream().map(file -> new ResourceId(file.getFileName().toString()))
                .collect(Collectors.toSet());
    }

    void remove(String resource) {
        AgentOutput.delete(folder.resolve(resource));
    }
}
