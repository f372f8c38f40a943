package org.quorate.crmsh.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A program to start in a node.
 *
 * @param words the program and its arguments, with paths as seen inside the node
 * @param environment variables added to a minimal environment (PATH, HOME, LANG)
 * @param log the file inside the node to which stdout and stderr are appended; null to discard them
 */
public record LabCommand(List<String> words, Map<String, String> environment, @Nullable Path log) {

    public LabCommand {
        words = List.copyOf(words);
        environment = Map.copyOf(environment);
        if (words.isEmpty()) {
            throw new IllegalArgumentException("no program named");
        }
    }

    public static LabCommand of(String... words) {
        return new LabCommand(List.of(words), Map.of(), null);
    }

    public LabCommand withEnvironment(Map<String, String> added) {
        return new LabCommand(words, added, log);
    }

    public LabCommand loggingTo(Path file) {
        return new LabCommand(words, environment, file);
    }
}
