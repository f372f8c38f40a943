package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryCheckTest {

    @Test
    void saysThatThisProcessIsNotLocked() {
        assertThat(MemoryCheck.finding(Path.of("/proc")).orElseThrow()).contains("LimitMEMLOCK=infinity");
    }

    @Test
    void objectsToLockedMemoryOnlyIfTheKernelMayMoveIt(@TempDir Path proc) throws IOException {
        Files.writeString(Files.createDirectory(proc.resolve("self")).resolve("status"),
                "VmLck:\t 2293380 kB\nVmPin:\t       0 kB\n");
        var setting = Files.createDirectories(proc.resolve("sys/vm")).resolve("compact_unevictable_allowed");
        assertThat(MemoryCheck.finding(proc)).isEmpty();

        Files.writeString(setting, "0\n");
        assertThat(MemoryCheck.finding(proc)).isEmpty();

        Files.writeString(setting, "1\n");
        assertThat(MemoryCheck.finding(proc).orElseThrow()).endsWith("vm.compact_unevictable_allowed=0");
    }
}
