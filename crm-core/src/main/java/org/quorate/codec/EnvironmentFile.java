package org.quorate.codec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Reads a file of {@code /etc/default} or {@code /etc/sysconfig}, as far as systemd and a shell agree on its
 * meaning: lines of {@code NAME=VALUE}, with or without quotes. Nothing is expanded.
 */
public final class EnvironmentFile {

    private static final Pattern ASSIGNMENT = Pattern.compile("\\s*+(?:export\\s++)?([A-Za-z_]\\w*+)="
            + "(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*+)'|(.*))");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([\"\\\\$`])");
    private static final Pattern COMMENT = Pattern.compile("\\s#.*");

    private EnvironmentFile() {}

    /** The variables of {@code default/quorate}. A faulty file must not keep a daemon from its stops. */
    public static Map<String, String> forAgents(Path etc) {
        var file = etc.resolve("default/quorate");
        try {
            return read(file);
        } catch (IOException e) {
            LoggerFactory.getLogger(EnvironmentFile.class).warn("agents get no variables of {}: {}", file,
                    e.getMessage());
            return Map.of();
        }
    }

    /** A missing file has no variables. The last assignment of a name counts. */
    public static SortedMap<String, String> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return new TreeMap<>();
        }
        try (var in = Files.newInputStream(file)) {
            var saved = SavedFile.read(in);
            if (!saved.problems().isEmpty()) {
                throw new IOException(file + " " + saved.problems().getFirst());
            }
            return of(saved.settings().stream());
        } catch (CodecException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private static SortedMap<String, String> of(Stream<String> lines) {
        var variables = new TreeMap<String, String>();
        lines.map(ASSIGNMENT::matcher).filter(line -> line.lookingAt() && line.group().indexOf('\0') < 0)
                .forEach(line -> variables.put(line.group(1), line.group(2) != null
                        ? ESCAPE.matcher(line.group(2)).replaceAll("$1")
                        : Objects.requireNonNullElseGet(line.group(3),
                                () -> COMMENT.matcher(line.group(4)).replaceFirst("").strip())));
        return variables;
    }
}
