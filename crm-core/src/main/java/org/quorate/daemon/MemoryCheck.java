package org.quorate.daemon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Says whether the kernel can make this daemon wait for its own memory. */
final class MemoryCheck {

    private MemoryCheck() {}

    /** @param proc where the proc file system is mounted */
    static Optional<String> finding(Path proc) {
        if (hasLine(proc.resolve("self/status"), "VmLck:\\s+0 kB")) {
            return Optional.of("quorated is not locked in memory, so it can be late when memory is short; "
                    + "run it as root or with LimitMEMLOCK=infinity");
        }
        return Optional.of("the kernel may move locked memory, so a busy machine can stop a service too "
                + "late; forbid that, as quorated.service does: sysctl vm.compact_unevictable_allowed=0")
                .filter(_ -> hasLine(proc.resolve("sys/vm/compact_unevictable_allowed"), "1"));
    }

    private static boolean hasLine(Path file, String pattern) {
        try {
            return Files.readAllLines(file).stream().anyMatch(line -> line.matches(pattern));
        } catch (IOException _) {
            return false; // A kernel that never compacts has no such setting.
        }
    }
}
