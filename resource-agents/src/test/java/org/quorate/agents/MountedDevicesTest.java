package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("clusters")
class MountedDevicesTest {

    @Test
    void theLastStopSucceedsOnlyWhenNobodyHasTheDeviceMounted(@TempDir Path folder) throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/lib/ocf/resource.d/heartbeat/Filesystem")),
                "needs the package resource-agents");
        try (var node = Namespace.in(folder)) {
            var device = node.run("cd '" + folder + "' && truncate -s 8M image"
                    + " && mkfs.ext4 -q image >/dev/null && losetup -f --show image");
            assumeTrue(device.status() == 0, "needs a loop device");
            try {
                Namespace.runProgram(folder, MountProgram.class, folder.toString(), device.text().strip());
            } finally {
                node.run("losetup -d " + device.text().strip());
            }
        }

        var seen = Files.readAllLines(folder.resolve("seen"));
        assertThat(seen).containsExactly("start disk: 0", "start bind: 0",
                "stop bind: 0", "stop disk: busy", "monitor disk: busy", "stop disk: 0");
    }
}
