package org.quorate.membership.ratis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.membership.setup.DurableFile;

/** Tests the disk of the log. Thread-safe; each test blocks for as long as the disk takes. */
final class LogDisk {

    private static final String PROBE = "write-test";
    private static final int PROBE_BYTES = 4096;
    private static final long MIB = 1 << 20;

    private final Path folder;

    LogDisk(Path dataFolder) {
        folder = dataFolder;
    }

    /** Why no replica can be opened there, if none can. */
    Optional<String> obstacle() {
        return writeFault().or(() -> {
            long free = folder.toFile().getUsableSpace();
            return Optional.of(folder + " has " + free / MIB + " MiB free, and needs "
                    + RaftOptions.LEAST_FREE / MIB).filter(_ -> free < RaftOptions.LEAST_FREE);
        });
    }

    /** Why a small file cannot be written there, if it cannot. */
    synchronized Optional<String> writeFault() {
        try {
            DurableFile.replace(folder.resolve(PROBE), new byte[PROBE_BYTES]);
            Files.delete(folder.resolve(PROBE));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(folder + " takes no writes: " + e.getMessage());
        }
    }
}
