package org.quorate.daemon.settings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.quorate.membership.Timings;
import org.quorate.model.text.Durations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the last failure-detection in a file, for use before the log is read. Raft's timeouts use it until
 * the next start, and heartbeats until the log is open. A wrong or missing value only makes elections early
 * or late.
 */
public final class KeptDetection {

    static final String FILE = "failure-detection";

    private static final Logger LOG = LoggerFactory.getLogger(KeptDetection.class);
    private static final long LONGEST = 64;

    private final Path file;
    private final Timings atStart;
    private Duration kept;

    /** Reads the file. Uses the default if it is missing or invalid. */
    public KeptDetection(Path dataFolder) {
        file = dataFolder.resolve(FILE);
        atStart = read(file);
        kept = atStart.failureDetection();
    }

    private static Timings read(Path file) {
        try {
            if (Files.size(file) > LONGEST) {
                throw new IllegalArgumentException("it is too long");
            }
            return Timings.from(Durations.parse(Files.readString(file).strip())
                    .orElseThrow(
                            () -> new IllegalArgumentException("it is not a duration such as 500ms, 2s")));
        } catch (NoSuchFileException e) {
            return Timings.DEFAULT;
        } catch (IOException | IllegalArgumentException | ArithmeticException e) {
            LOG.warn("the last failure-detection cannot be read, starting with {}: file={} why=\"{}\"",
                    Durations.text(Timings.DEFAULT.failureDetection()), file, e.getMessage());
            return Timings.DEFAULT;
        }
    }

    /** The timings with which this daemon started. */
    public Timings atStart() {
        return atStart;
    }

    /** Saves the value in force. Called after each log entry, by one thread at a time. */
    public void update(Timings inForce) {
        var detection = inForce.failureDetection();
        if (detection.equals(kept)) {
            return;
        }
        kept = detection;
        var temporary = file.resolveSibling(FILE + ".new");
        try {
            Files.writeString(temporary, detection + "\n", StandardCharsets.US_ASCII);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.warn("the failure-detection cannot be kept for the next start: file={} why=\"{}\"", file,
                    e.getMessage());
        }
    }
}
