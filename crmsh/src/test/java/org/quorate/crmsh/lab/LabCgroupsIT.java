package org.quorate.crmsh.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class LabCgroupsIT {

    private static final Duration SOON = Duration.ofSeconds(15);

    @BeforeAll
    static void needsCgroups() throws IOException {
        try (var lab = Lab.open(LabPlan.of("n1"))) {
            assumeTrue(lab instanceof NamespaceLab namespaces && namespaces.hasCgroups(),
                    "needs root and cgroup v2");
        }
    }

    @Test
    void aNodeWithAFrozenCgroupStillPausesAndLosesItsPower() throws IOException {
        try (var lab = Lab.open(LabPlan.of("n1", "n2"))) {
            var node = lab.node("n1");
            var program = node.start(LabCommand.of("sh", "-c",
                    "mkdir $0 && echo $$ >$0/cgroup.procs && echo 1 >$0/cgroup.freeze",
                    "/sys/fs/cgroup/cold"));
            await().atMost(SOON).until(() -> isFrozen(node));
            assertThat(lab.node("n2").exec("ls", "/sys/fs/cgroup").text()).contains("cgroup.procs")
                    .doesNotContain("cold");
            assertThat(node.exec("grep", "-c", "cgroup", "/proc/mounts").text()).isEqualTo("1\n");

            node.pause();
            node.resume();
            assertThat(isFrozen(node)).isTrue();
            node.kill9();
            node.revive();

            assertThat(program.waitFor(SOON)).isPresent();
            assertThat(node.exec("ls", "/sys/fs/cgroup").text()).doesNotContain("cold");
        }
    }

    private static boolean isFrozen(LabNode node) throws IOException {
        return node.exec("cat", "/sys/fs/cgroup/cold/cgroup.events").text().contains("frozen 1");
    }

    @Test
    void leavesNoCgroupWhenItsJvmIsKilled() throws IOException, InterruptedException {
        var jvm = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "-cp",
                System.getProperty("java.class.path"), LabIT.Victim.class.getName()).start();
        Path folder;
        try (var lines = jvm.inputReader(StandardCharsets.UTF_8)) {
            folder = labCgroupOf(lines.readLine().split(" ", 2)[0]);
            assertThat(folder.resolve("cgroup.procs")).exists();
        } finally {
            jvm.destroyForcibly().waitFor();
        }

        await().atMost(SOON).until(() -> !Files.exists(folder));
    }

    private static Path labCgroupOf(String pid) throws IOException {
        return Path.of(Commands.run(List.of("sh", "-c", """
                findmnt -nf -t cgroup2 -o TARGET | tr -d '\\n'
                sed -n 's|^0::\\(.*/quorate-lab-[0-9]*\\)/.*|\\1|p' "/proc/$0/cgroup"
                """, pid), SOON).text().strip());
    }
}
