package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.ManualPage;
import org.quorate.compare.Stack;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Output;
import org.quorate.faults.ProgressPrinter;

/**
 * {@code ./verify --moving}: types docs/start/moving.md on virtual machines, where Debian's units run
 * Pacemaker and sbd with a disk and softdog.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@ParameterizedClass
@CsvSource({"n1 n2, external/sbd", "n1 n2 n3, fence_sbd params devices=/dev/nbd0"})
class SbdMovingTrial {

    private static final Duration STEP = Duration.ofMinutes(5);
    /** The link stands for data: killing does not end it. Its inode shows a restart. */
    private static final String DATA = "stat --format=%i /run/data";

    private final List<String> nodes;
    private final String device;
    private final ClusterUnderTest test;

    SbdMovingTrial(String names, String device) throws IOException {
        var each = names.split(" ", -1);
        nodes = List.of(each);
        this.device = device;
        test = ClusterUnderTest.setUp(LabPlan.of(each).withMachines(each).withSystemd(), List.of());
    }

    /** Keeps each machine's console and logs. */
    @AfterEach
    void end() throws IOException {
        try (test) {
            var folder = Files.createDirectories(Path.of("target/moving-sbd-" + nodes.size()));
            for (var node : test.lab().nodes()) {
                Files.write(folder.resolve(node.name() + "-console.log"), ((MachineNode) node).kernelLog());
                try (var logs = Files.newDirectoryStream(node.seenFromHere(node.disk()), "*.log")) {
                    for (var log : logs) {
                        Files.write(folder.resolve(node.name() + "-" + log.getFileName()),
                                Files.readAllBytes(log));
                    }
                }
            }
        }
    }

    private Output run(LabNode node, String line) throws IOException {
        return node.exec(List.of("env", "QUORATE_JAVA_OPTS=" + MachineNode.FOR_JAVA.get("QUORATE_JAVA_OPTS"),
                "sh", "-c", "home=$1; quorate() { \"$home/bin/crm\" \"$@\"; }; exec </dev/null; " + line,
                "sh",
                ClusterUnderTest.HOME.toString()), STEP);
    }

    private String type(LabNode node, String line) throws IOException {
        var output = run(node, line);
        ProgressPrinter
                .say(node.name() + "# " + line.lines().findFirst().orElseThrow() + "\n" + output.text());
        assertThat(output.exit()).as("%s# %s%n%s", node.name(), line, output.text()).isZero();
        return output.text();
    }

    private void await(LabNode node, String line) {
        test.await(node.name() + "# " + line, ClusterUnderTest.START,
                () -> run(node, "sleep 2; " + line).succeeded());
    }

    private void typePage(String heading) throws IOException {
        for (var step : ManualPage.steps("start/moving.md", heading, nodes)) {
            type(test.node(step.node()), step.command());
        }
    }

    @Test
    void theDataStaysAndTheSameDiskFencesAfterwards() throws IOException {
        var first = test.node("n1");
        var second = test.node("n2");
        startPacemaker();
        var data = type(second, DATA);
        for (var node : test.lab().nodes()) {
            QuoratedUnit.start(test, node);
        }
        await(first, "quorate cluster wait");

        typePage("From Pacemaker");
        typePage("With SBD");

        assertThat(type(second, DATA)).isEqualTo(data);
        for (var node : test.lab().nodes()) {
            assertThat(test.log(node)).doesNotContain("start_0 resource=data", "start_0 resource=first");
            assertThat(type(node, "systemctl show --value --property=ActiveState sbd"))
                    .isEqualTo("inactive\n");
        }

        second.cutLink();
        await(first, DATA);

        assertThat(second.isAlive()).isFalse();
        assertThat(((MachineNode) second).kernelLog())
                .anyMatch(line -> line.contains(ClusterUnderTest.RESET));
        assertThat(type(first, "sbd -d /dev/nbd0 list")).containsPattern("n2\\s+reset\\s+n[13]");
    }

    /** In a pair the priority makes n1 win a duel, although n2 has the data. */
    private void startPacemaker() throws IOException {
        var first = test.node("n1");
        var pacemaker = Stack.Product.PACEMAKER.setUp(test.lab());
        type(first, "sbd -d " + MachineNode.SHARED_DISK + " create");
        for (var node : test.lab().nodes()) {
            type(node, BundledScript.of(SbdMovingTrial.class, "pacemaker-with-sbd.sh"));
        }
        test.await("Pacemaker has settled", ClusterUnderTest.START,
                () -> run(first, "sleep 2").succeeded() && pacemaker.isSettled(test.lab().nodes()));
        type(first, """
                crm -F configure load update - <<END
                primitive sbd stonith:%s
                primitive data ocf:heartbeat:symlink params link=/run/data target=/ op monitor interval=30s
                primitive first ocf:heartbeat:Dummy meta priority=10
                location data-home data 100: n2
                location data-spare data 50: n1
                location first-home first inf: n1
                END""".formatted(device));
        await(test.node("n2"), DATA + " && crm_resource --wait");
    }
}
