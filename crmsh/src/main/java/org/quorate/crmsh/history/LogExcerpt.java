package org.quorate.crmsh.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayDeque;
import java.util.Optional;

/** Cuts a time frame out of a log file and its rotated predecessors. */
public final class LogExcerpt {

    /** The size limit of an excerpt. The newest lines are kept. */
    private static final int MOST_CHARACTERS = 8 << 20;
    private static final int ROTATED_FILES = 5;
    /** Only this many bytes at the end of each file are read. */
    private static final int MOST_FILE_BYTES = 32 << 20;

    private final Instant from;
    private final Instant until;
    private final ArrayDeque<String> lines = new ArrayDeque<>();
    private long characters;
    private boolean isCut;
    private boolean isInside = true;

    private LogExcerpt(Instant from, Instant until) {
        this.from = from;
        this.until = until;
    }

    public static String of(Path log, Instant from, Instant until) throws IOException {
        var excerpt = new LogExcerpt(from, until);
        for (int number = ROTATED_FILES; number > 0; number--) {
            var older = log.resolveSibling(log.getFileName() + "." + number);
            if (Files.exists(older) && !Files.getLastModifiedTime(older).toInstant().isBefore(from)) {
                excerpt.read(older);
            }
        }
        excerpt.read(log);
        return excerpt.text();
    }

    public static String of(String log, Instant from, Instant until) {
        var excerpt = new LogExcerpt(from, until);
        log.lines().forEach(excerpt::take);
        return excerpt.text();
    }

    private void read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException(file + " is not a file that you can read");
        }
        try (var in = Files.newInputStream(file)) {
            isCut |= in.skip(Math.max(0, Files.size(file) - MOST_FILE_BYTES)) > 0;
            new String(in.readNBytes(MOST_FILE_BYTES), StandardCharsets.UTF_8).lines().forEach(this::take);
        }
    }

    /** A line that does not begin with a time belongs to the line before it. */
    private void take(String line) {
        time(line).ifPresent(at -> isInside = !at.isBefore(from) && !at.isAfter(until));
        if (isInside) {
            lines.add(line + "\n");
            characters += line.length() + 1;
        }
        while (characters > MOST_CHARACTERS) {
            characters -= lines.remove().length();
            isCut = true;
        }
    }

    /** The ISO 8601 time with which a line begins. */
    public static Optional<Instant> time(String line) {
        try {
            return line.startsWith("T", "2026-03-01".length())
                    ? Optional.of(OffsetDateTime.parse(line.split(" ", 2)[0]).toInstant())
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private String text() {
        return (isCut ? "(older lines are left out: the log is too long)\n" : "") + String.join("", lines);
    }
}
