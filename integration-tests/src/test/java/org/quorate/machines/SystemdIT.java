package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;

/**
 * Runs a systemd unit as a resource on two virtual machines with real systemd, plus an arbiter. The
 * distribution's own unit starts the daemons.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Tag("alone")
@Tag("release")
class SystemdIT {

    /** Much longer than an orderly stop, but shorter than systemd's timeout. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(100);
    private static final Duration STEP = Duration.ofSeconds(60);

    /** A unit that logs its start and stop, and whether D-Bus and the network were still up. */
    private static final String WEB = """
            [Unit]
            Description=a service
            [Service]
            ExecStart=/bin/sh -c 'echo started >>/run/disk/web.log; exec sleep 1000000'
            ExecStop=/bin/sh -c 'busctl --timeout=5 status org.freedesktop.systemd1 >/dev/null \
            && ip route get 10.77.0.3 >/dev/null && echo stopped in order >>/run/disk/web.log'
            Restart=always
            """;

    /** A unit that leaves a process in a login session. */
    private static final String LOGIN = """
            [Service]
            ExecStart=/bin/sh -c 'su -s /bin/sh -c "setsid -f sleep 31337" nobody; exec sleep 1000000'
            ExecStop=-/usr/bin/pkill -xf "sleep 31337"
            """;

    private ClusterUnderTest test;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void start() throws IOException {
        test = ClusterUnderTest.setUp(LabPlan.of("n1", "n2", "arb").withMachines("n1", "n2").withSystemd(),
                List.of("arb"));
        test.startDaemon(test.node("arb"));
        begin(test.node("n1"));
        begin(test.node("n2"));
        awaitWhole();
        test.crm(test.node("n1"), "configure", "primitive", "web", "systemd:web", "op", "monitor",
                "interval=1h");
    }

    @AfterAll
    void end() {
        test.close();
    }

    @BeforeEach
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void runs() {
        awaitWhole();
        test.await("web runs", ClusterUnderTest.RECOVERY, () -> test.view().places().containsKey("web"));
    }

    private void awaitWhole() {
        test.awaitView("all are members and all is settled", ClusterUnderTest.START,
                view -> view.isQuorate() && view.isSettled() && view.members() == 3);
    }

    private void begin(LabNode node) throws IOException {
        Files.writeString(node.seenFromHere(node.disk()).resolve("web.service"), WEB);
        QuoratedUnit.start(test, node);
    }

    private static String type(LabNode node, String command) throws IOException {
        var output = node.exec(List.of("sh", "-c", command), STEP);
        assertThat(output.exit()).as("%s: %s: %s", node.name(), command, output.text()).isZero();
        return output.text().strip();
    }

    private static List<String> story(LabNode node) throws IOException {
        var log = node.seenFromHere(node.disk()).resolve("web.log");
        return Files.exists(log) ? Files.readAllLines(log) : List.of();
    }

    @Test
    void aUnitThatDiesIsRecoveredByTheClusterAlone() throws IOException {
        var serves = test.active("web");
        int before = story(serves).size();

        type(serves, "systemctl kill --signal=KILL web");

        test.await("web was started again", ClusterUnderTest.RECOVERY,
                () -> story(serves).size() > before && test.view().isSettled());
        assertThat(type(serves, "systemctl show --property=ActiveState,NRestarts web").lines())
                .contains("ActiveState=active", "NRestarts=0");
        assertThat(test.active("web")).isEqualTo(serves);
    }

    @Test
    void theGuardianEndsAUnitWhileItsDaemonStandsStill() throws IOException {
        var serves = test.active("web");
        test.crm(test.node("arb"), "-w", "resource", "meta", "web", "set", "isolation", "kill");
        test.crm(test.node("arb"), "-w", "resource", "restart", "web");

        type(serves, "systemctl kill --kill-who=main --signal=STOP quorated");
        try {
            test.awaitView("the other one serves", ClusterUnderTest.RECOVERY,
                    view -> !view.places().getOrDefault("web", serves.name()).equals(serves.name()));

            assertThat(type(serves, "systemctl start web 2>/dev/null; systemctl show --property=MainPID web"))
                    .isEqualTo("MainPID=0");
        } finally {
            type(serves, "systemctl kill --kill-who=main --signal=CONT quorated");
            test.crm(test.node("arb"), "resource", "meta", "web", "delete", "isolation");
        }
    }

    @Test
    void aKillDoesNotCountForAUnitThatHasLostAProcessThroughSu() throws IOException {
        var serves = test.active("web");
        for (var node : List.of(test.node("n1"), test.node("n2"))) {
            Files.writeString(node.seenFromHere(node.disk()).resolve("login.service"), LOGIN);
            type(node, "cp /run/disk/login.service /run/systemd/system && systemctl daemon-reload"
                    + " && systemctl start systemd-logind");
        }
        var arbiter = test.node("arb");
        test.crm(serves, "configure", "primitive", "login", "systemd:login", "meta", "isolation=kill");
        try {
            test.await("the status says so", ClusterUnderTest.RECOVERY,
                    () -> test.cluster().crm(arbiter, "status")
                            .text().replaceAll("\\s+", " ").contains("has left its unit through su"));
        } finally {
            test.crm(arbiter, "-w", "resource", "stop", "login");
            test.crm(arbiter, "-w", "configure", "delete", "login");
        }
    }

    @Test
    void theKernelLeavesLockedPagesWhereTheyAre() throws IOException {
        assertThat(type(test.active("web"), "cat /proc/sys/vm/compact_unevictable_allowed")).isEqualTo("0");
    }

    /** The call is all that an interrupted {@code crm cluster restart} has done. */
    @Test
    void aRestartNeedsNoShellToStartTheNewDaemon() throws IOException {
        var serves = test.active("web");
        var before = story(serves);
        var query = "systemctl show --value --property=MainPID quorated";
        var gone = List.of("0", type(serves, query));

        serves.exec(List.of("curl", "--silent", "--unix-socket", "/run/quorate/quorate.sock", "--data", "{}",
                "http://q/v1/cluster/restart"), STEP);

        test.await("a new daemon runs", ClusterUnderTest.RECOVERY, () -> !gone.contains(type(serves, query)));
        runs();
        assertThat(story(serves)).isEqualTo(before);
    }

    @Test
    void aUnitIsStoppedAndStarted() throws IOException {
        var serves = test.active("web");
        int before = story(serves).size();

        test.crm(test.node("arb"), "-w", "resource", "stop", "web");
        assertThat(type(serves, "systemctl show --property=ActiveState web"))
                .isEqualTo("ActiveState=inactive");
        test.crm(test.node("arb"), "-w", "resource", "start", "web");

        assertThat(story(serves).subList(before, story(serves).size())).startsWith("stopped in order");
    }

    /** The cluster stops the unit once, while D-Bus and the network are still up. The unit moves once. */
    @Test
    void aMachineThatShutsDownHandsItsUnitOver() throws IOException {
        var serves = test.active("web");
        var other = test.node(serves.name().equals("n1") ? "n2" : "n1");
        int here = story(serves).size();
        int there = story(other).size();

        var begun = System.nanoTime();
        serves.start(LabCommand.of("systemctl", "reboot"));

        test.await("the machine is off", ClusterUnderTest.RECOVERY, () -> !serves.isAlive());
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).as("%s", test.log(serves))
                .isLessThan(SHUTDOWN);
        test.await("the other one serves", ClusterUnderTest.RECOVERY,
                () -> story(other).size() > there && test.view().isSettled());
        assertThat(test.log(test.node("arb"))).doesNotContain("node " + serves.name() + " is lost");
        serves.revive();
        begin(serves);
        awaitWhole();
        assertThat(story(serves).subList(here, story(serves).size())).containsExactly("stopped in order");
        assertThat(story(other).subList(there, story(other).size())).containsExactly("started");
        assertThat(test.active("web")).isEqualTo(other);
    }
}
