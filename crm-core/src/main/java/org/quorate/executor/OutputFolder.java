package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the folder of output files. A service may keep writing to one after its agent has exited. Such
 * files are truncated, and removed once they have no writer, even if an earlier daemon created them.
 */
final class OutputFolder {

    private static final Logger LOG = LoggerFactory.getLogger(OutputFolder.class);

    private final Path folder;
    private final Set<Path> inUse = ConcurrentHashMap.newKeySet();
    private final AtomicLong number = new AtomicLong(ProcessHandle.current().pid() << 32);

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
    }

    /** Truncates or removes the files that services inherited. Call it every few seconds. */
    void sweep() {
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                if (inUse.contains(file)) {
                    continue;
                }
                if (!Posix.hasWriter(file)) {
                    AgentOutput.delete(file);
                } else if (file.toFile().length() > AgentOutput.KEPT) {
                    AgentOutput.cut(file);
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot clean up output folder={}: {}", folder, e.getMessage());
        }
    }
}
