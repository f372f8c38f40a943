package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the guardian with a real address, which requires a network namespace. */
@Tag("clusters")
class GuardianInNamespaceTest {

    @Test
    void killsResourcesAndRemovesTheirAddresses(@TempDir Path folder) throws IOException {
        try (var node = Namespace.in(folder)) {
            var run = node.runFolder();
            node.run("export QUORATE_NODE=ns-test");
            node.run("QUORATE_RESOURCE=web setsid sleep 1000 & echo $! >'" + folder + "/service'");
            node.run("export OCF_RESOURCE_INSTANCE=edge");
            node.agent("IPaddr", "start", "ip=10.9.0.6");
            node.run("export OCF_RESOURCE_INSTANCE=vip");
            node.agent("IPaddr", "start", "ip=10.9.0.5");
            order(run, "1", "web kill - 0\nvip kill - 0\n");

            var ended = node.run("perl '" + Namespace.GUARDIAN + "' '" + run
                    + "' ns-test -");

            assertThat(ended.status()).isZero();
            assertThat(ended.text()).matches("watching \\d+\n");
            assertThat(Files.readString(run.resolve("guardian.log"))).containsSubsequence(
                    "addresses=1", "gave up resources");
            assertThat(runs(Files.readString(folder.resolve("service")).strip())).isFalse();
            assertThat(node.run("ip -o addr show dev v0").text()).doesNotContain("10.9.0.5/")
                    .contains("10.9.0.6/");
            assertThat(run.resolve("addresses/vip")).doesNotExist();
        }
    }

    /** Fakes /proc/uptime, as lxcfs does in containers. */
    @Test
    void worksWhenAContainerFakesUptime(@TempDir Path folder) throws IOException {
        try (var node = Namespace.in(folder)) {
            var uptime = Files.readString(Path.of("/proc/uptime")).split("\\.", 2)[0];
            Files.writeString(folder.resolve("uptime"), "1.00 1.00\n");
            order(node.runFolder(), uptime + "000", "vip kill - 0\n");
            node.run("ip addr add 10.9.0.5/24 dev v0; echo 10.9.0.5/24 v0 >'" + node.addresses() + "/vip'");

            var ended = node.run("mount --bind '" + folder + "/uptime' /proc/uptime; timeout 10 perl '"
                    + Namespace.GUARDIAN + "' '" + node.runFolder()
                    + "' ns-test -");

            assertThat(ended.status()).as(ended.text()).isZero();
            assertThat(node.run("cat /proc/uptime; ip -o addr show dev v0").text()).startsWith("1.00")
                    .doesNotContain("10.9.0.5/");
        }
    }

    /** Writes the orders of a daemon that has ended. */
    private static void order(Path run, String baseMs, String holds) throws IOException {
        var line = baseMs + " 999999999 1\n";
        Files.writeString(run.resolve("deadline"), line + line);
        Files.writeString(run.resolve("holds"), "0 0 0\n" + line + holds);
    }

    private static boolean runs(String pid) throws IOException {
        var status = Path.of("/proc", pid, "status");
        return Files.exists(status) && !Files.readString(status).contains("State:\tZ");
    }
}
