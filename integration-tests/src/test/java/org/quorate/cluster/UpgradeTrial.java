package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.ExitCode;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.demo.LabCluster;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Poller;

/**
 * Upgrades a cluster node by node as docs/operate/upgrade.md describes, and uses it with mixed versions. It
 * takes the first node back once. {@code ./verify} builds the last release for it.
 */
class UpgradeTrial {

    private static final Path EARLIER = Path.of(Objects.requireNonNull(System.getenv("QUORATE_EARLIER"),
            "QUORATE_EARLIER names the distribution to upgrade from; ./verify --upgrade sets it"));

    private static final String FOLDERS = " quorate/. /opt/quorate/";

    @TempDir
    Path home;

    /** Begins to copy the distribution with the manual's command. */
    private Process copying(Path distribution) throws IOException {
        var line = Files.readAllLines(ClusterUnderTest.HOME.resolve("docs/operate/upgrade.md")).stream()
                .filter(each -> each.endsWith(FOLDERS)).findFirst().orElseThrow();
        var words = new ArrayList<>(List.of(line.replace(FOLDERS, "").strip().split(" ", -1)));
        words.addAll(List.of(distribution + "/.", home + "/"));
        return new ProcessBuilder(words).inheritIO().start();
    }

    private void install(Path distribution) throws IOException, InterruptedException {
        assertThat(copying(distribution).waitFor()).isZero();
    }

    /** A wrong answer would restart a healthy service, or hide a failed one. */
    @Test
    @Timeout(300)
    void aMonitorAnswersRightlyWhileItsAgentIsReplaced() throws IOException, InterruptedException {
        install(EARLIER);
        var monitor = new ProcessBuilder(home + "/lib/ocf/resource.d/quorate/anything", "monitor")
                .inheritIO();
        monitor.environment().put("OCF_RESKEY_pidfile", home + "/no.pid");
        var exits = new TreeSet<Integer>();

        for (int round = 0; round < 40; round++) {
            var copying = copying(round % 2 == 0 ? ClusterUnderTest.HOME : EARLIER);
            do {
                exits.add(monitor.start().waitFor());
            } while (copying.isAlive());
            assertThat(copying.exitValue()).isZero();
        }

        assertThat(exits).containsExactly(ExitCode.NOT_RUNNING.number());
    }

    @Test
    @Timeout(600)
    void aServiceRunsOnWhileOneNodeAfterTheOtherIsUpgraded() throws IOException, InterruptedException {
        install(EARLIER);
        try (var test = ClusterUnderTest.ofThree(home)) {
            var poller = test.lab().poll("10.77.0.100", 80);
            test.loadWebVip(poller);
            install(ClusterUnderTest.HOME);
            var server = test.active("web");
            var pid = test.webServerPid(server);
            var begun = System.nanoTime();

            restart(test, server);
            install(EARLIER);
            restart(test, server);
            install(ClusterUnderTest.HOME);
            int minutes = 5;
            for (var node : test.lab().nodes()) {
                restart(test, node);
                test.crm(node, "configure", "property", "cluster-recheck-interval=" + minutes++ + "min");
                test.crm(node, "cluster", "wait");
            }

            restart(test, server);

            assertThat(place(test)).isEqualTo(server.name());
            assertThat(test.webServerPid(server))
                    .as("the server's pid, after this log:%n%s", test.log(server))
                    .isEqualTo(pid);
            assertThat(poller.since(begun)).isNotEmpty().allMatch(Poller.Answer::ok);
            movesAndFailsOver(test, server);
        }
    }

    /**
     * Restarts through the shell, which starts the new version itself. The lab does not track that daemon.
     */
    private static void restart(ClusterUnderTest test, LabNode node) throws IOException {
        long before = incarnation(test, node);
        test.crm(node, "cluster", "restart");
        test.await(node.name() + " has joined in its new version", ClusterUnderTest.START,
                () -> incarnation(test, node) > before);
        test.crm(node, "cluster", "wait");
    }

    private static JsonAt status(ClusterUnderTest test) {
        return test.lab().nodes().stream().flatMap(node -> test.cluster().get(node, "/v1/status").stream())
                .findFirst().orElseThrow(() -> new AssertionError("no daemon answers"));
    }

    private static long incarnation(ClusterUnderTest test, LabNode node) {
        return status(test).list("nodes", each -> each).stream()
                .filter(each -> each.text("node").equals(node.name()))
                .mapToLong(each -> each.whole("incarnation", 0)).findFirst().orElse(0);
    }

    /** The node that runs the web server; empty if it does not run. */
    private static String place(ClusterUnderTest test) {
        return LabCluster.placeOf(status(test), "web").orElse("");
    }

    private static void movesAndFailsOver(ClusterUnderTest test, LabNode server) throws IOException {
        var next = test.lab().nodes().stream().filter(node -> !node.equals(server)).findFirst().orElseThrow();
        test.crm(server, "resource", "move", "service", next.name());
        test.await("the service has moved", ClusterUnderTest.RECOVERY,
                () -> place(test).equals(next.name()));

        next.kill9();

        test.await("another node has the service", ClusterUnderTest.RECOVERY,
                () -> !Set.of("", next.name()).contains(place(test)));
    }
}
