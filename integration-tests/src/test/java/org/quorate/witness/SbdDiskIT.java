package org.quorate.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cluster.ClusterUnderTest;

/** Three nodes take over a disk that Debian's sbd has made, with the device as Pacemaker had it. */
class SbdDiskIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path DISK = Path.of("/run/disk/shared");

    @Test
    void aMemberThatCannotReadItsPillIsResetBeforeItCountsAsFenced(@TempDir Path folder)
            throws IOException {
        try (var disk = LoopDisk.blank(folder, 512);
                var test = ClusterUnderTest.setUp(List.of("n1", "n2", "n3"), List.of());
                var watchdogs = new FileWatchdogs(test)) {
            disk.sbd("-2", "0", "-4", "1", "create");
            for (var node : test.lab().nodes()) {
                disk.sbd("allocate", node.name());
                test.cluster().addSetting(node, FileWatchdogs.SETTING);
                Files.createSymbolicLink(node.seenFromHere(DISK), Path.of(disk.device()));
            }
            disk.sbd("message", "n1", "reset");
            test.prepareWith(FileWatchdogs::boot);
            test.begin();
            var first = test.node("n1");
            test.crm(first, "configure", "primitive", "sbd", "stonith:external/sbd", "params",
                    "sbd_device=" + DISK, "pcmk_delay_max=30");
            test.await("all have submitted", LIMIT,
                    () -> test.cluster().crm(first, "cluster", "witness", "status").succeeded());
            Files.delete(test.node("n3").seenFromHere(DISK));

            test.crm(first, "node", "status-attr", "n3", "set", "terminate", "true");
            test.await("n3 is fenced", LIMIT, () -> "fenced".equals(test.view().presences().get("n3")));

            assertThat(watchdogs.takeResets()).containsOnlyKeys(test.node("n3"));
            disk.sbd("message", "n2", "reset");
            test.await("a message of sbd resets n2", LIMIT, () -> !test.node("n2").isAlive());
        }
    }
}
