package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.MachineNode;

/** The distribution's own unit, on a virtual machine with systemd. */
final class QuoratedUnit {

    private QuoratedUnit() {}

    /** Installs and starts it. Needed after every boot, because only the machine's disk persists. */
    static void start(ClusterUnderTest test, LabNode node) throws IOException {
        var unit = Files.readString(ClusterUnderTest.HOME.resolve("init/quorated.service"))
                .replace("/opt/quorate", ClusterUnderTest.HOME.toString())
                .replace("/etc/quorate", test.cluster().folder(node).toString());
        var disk = node.seenFromHere(node.disk());
        Files.writeString(disk.resolve("quorated.service"), unit);
        Files.writeString(disk.resolve("options"),
                "QUORATE_JAVA_OPTS=" + MachineNode.FOR_JAVA.get("QUORATE_JAVA_OPTS") + "\n");
        var output = node.exec(List.of("sh", "-c", """
                cp /run/disk/*.service /etc/systemd/system && cp /run/disk/options /etc/default/quorate &&
                mkdir /etc/systemd/system/quorated.service.d && cd /etc/systemd/system/quorated.service.d &&
                printf '[Unit]\\nRequiresMountsFor=/run/disk\\n' >disk.conf &&
                systemctl daemon-reload && systemctl start --no-block quorated"""), Duration.ofMinutes(1));
        assertThat(output.exit()).as("%s: %s", node.name(), output.text()).isZero();
    }
}
