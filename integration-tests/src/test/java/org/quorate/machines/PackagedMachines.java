package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.ManualPage;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Output;

/**
 * The base of tests that type the manual's pages on two virtual machines with systemd, where the packages are
 * at hand. The arbiter runs in namespaces. What was typed and printed goes to target/typed.txt.
 */
abstract class PackagedMachines {

    private static final Path PACKAGES = Path.of("../target/packages").toAbsolutePath().normalize();
    /** {@code ./verify --packages} clones the project there by its URL, and builds it. */
    private static final Path CLONE = PACKAGES.resolveSibling("clone");
    static final List<String> MACHINES = List.of("n1", "n2");
    static final Duration STEP = Duration.ofMinutes(5);
    private static final String OPTIONS = MachineNode.FOR_JAVA.getOrDefault("QUORATE_JAVA_OPTS", "");

    final ArrayDeque<String> tokens = new ArrayDeque<>();
    /** They are judged at the end, so that one run finds every page that is out of date. */
    private final List<Executable> outputs = new ArrayList<>();
    Lab lab;

    /** The machines keep their root file system over a reboot. */
    @BeforeEach
    void boot(@TempDir Path disks) throws IOException, InterruptedException {
        for (var name : MACHINES) {
            var image = Files.createDirectories(disks.resolve(name)).resolve("root.img").toString();
            assertThat(new ProcessBuilder("/sbin/mkfs.ext4", "-q", image, "1G").inheritIO()
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor())
                    .isZero();
        }
        lab = Lab.open(
                LabPlan.of("n1", "n2", "arb").withMachines("n1", "n2").withSystemd().withDisksUnder(disks));
        type("arb", "set -- /opt; " + BundledScript.of(ClusterUnderTest.class, "own-folders.sh"));
        for (var name : MACHINES) {
            type(name, "mkdir /etc/systemd/system/quorated.service.d && printf "
                    + "'[Service]\\nEnvironment=\"%s\"\\n' 'QUORATE_JAVA_OPTS=" + OPTIONS + "' "
                    + ">/etc/systemd/system/quorated.service.d/lab.conf");
        }
    }

    @AfterEach
    void end() {
        lab.close();
        assertAll(outputs);
    }

    Output run(String node, String line) throws IOException {
        return lab.node(node).exec(List.of("env", "HOME=/run", "DEBIAN_FRONTEND=noninteractive",
                "QUORATE_JAVA_OPTS=" + (MACHINES.contains(node) ? OPTIONS : ""), "sh", "-c",
                "cd \"$1\"; exec </dev/null; " + line, "sh", PACKAGES.toString()), STEP);
    }

    String type(String node, String line) throws IOException {
        var output = run(node, line);
        if (!output.succeeded()) {
            throw new AssertionError(node + "# " + line + "\n" + output.text() + run(node,
                    "date; journalctl -n 15 -u quorated; tail -n 15 /var/log/quorate/quorated.log").text());
        }
        output.text().lines().filter(said -> said.startsWith("  crm cluster join "))
                .forEach(said -> tokens.add(said.replaceAll(".* --token (\\S+).*", "$1")));
        return output.text().strip();
    }

    void typePage(String page, String heading) throws IOException {
        typePage(page, heading, MACHINES);
    }

    /** The lines with the prompt {@code each} are typed on these machines. */
    void typePage(String page, String heading, List<String> each) throws IOException {
        for (var step : ManualPage.steps(page, heading, each)) {
            var line = step.command().contains("TOKEN")
                    ? step.command().replace("TOKEN", tokens.remove())
                    : step.command().replace("CLONE", CLONE.toString());
            // With NO QUORUM on the page, the status has its own exit code.
            var said = type(step.node(), (page.equals("operate/backup.md") ? "echo 'correct horse' | " : "")
                    + line + (step.shown().contains("NO QUORUM") ? "; [ $? = 3 ]" : ""));
            Files.writeString(Path.of("target/typed.txt"),
                    step.node() + "# " + step.command() + "\n" + said + "\n",
                    StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            outputs.add(() -> step.assertShows(said));
        }
    }

    void awaitOutput(String node, String line, String wanted) {
        Awaitility.await(node + "# " + line).atMost(STEP).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(run(node, line).text()).contains(wanted));
    }

    /** The host has crmsh, and so have the machines. Its crm comes first in root's PATH. */
    void hideCrmsh() throws IOException {
        for (var name : MACHINES) {
            type(name, "dpkg --status crmsh >/dev/null 2>&1 && dpkg-divert --local --rename /usr/sbin/crm || "
                    + ":");
        }
    }
}
