package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the folder of output files. A service may keep writing to one after its agent has exited. Such
 * files are truncated, and removed once they have no writer, even if an earlier daemon created them.
 */
final class OutputFolder {

    private static final Logger LOG = LoggerFactory.getLogger(OutputFolder.class);

    private static final Duration FLOODED = Duration.ofMillis(20);

    private static final Duration QUIET = Duration.ofSeconds(1);
    private final Path folder;
    private final Set<Path> inUse = ConcurrentHashMap.newKeySet();
    private final AtomicLong number = new AtomicLong(ProcessHandle.current().pid() << 32);
    /** Spares an idle node the reading of an empty folder. */
    private final AtomicBoolean mayHaveFiles = new AtomicBoolean(true);

    OutputFolder(Path folder) {
        this.folder = folder;
    }

    /** Opens a new output file that keeps the last {@code kept} bytes. */
    AgentOutput open(String stream, int kept) {
        var file = folder.resolve(Long.toHexString(number.incrementAndGet()) + "." + stream);
        inUse.add(file);
        return new AgentOutput(file, kept);
    }

    void close(AgentOutput output) {
        output.close();
        inUse.remove(output.file());
        mayHaveFiles.set(true);
    }

    /**
     * Truncates or removes the files that services inherited. Returns when to do that again, which is soon
     * while a service prints without pause.
     */
    Duration sweep() {
        if (!mayHaveFiles.getAndSet(false)) {
            return QUIET;
        }
        long longest = 0;
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                mayHaveFiles.set(true);
                if (inUse.contains(file)) {
                    continue;
                }
                long length = file.toFile().length();
                if (!Posix.hasWriter(file)) {
                    AgentOutput.delete(file);
                    continue;
                }

                longest = Math.max(longest, length);
                if (length > AgentOutput.KEPT) {
                    AgentOutput.cut(file);
                }
            }
        } catch (IOException e) {
            mayHaveFiles.set(true);
            LOG.warn("cannot clean up output folder={}: {}", folder, e.getMessage());
        }
        return longest > AgentOutput.KEPT ? FLOODED : QUIET;
    }
}
