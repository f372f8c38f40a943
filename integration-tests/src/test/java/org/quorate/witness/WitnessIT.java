package org.quorate.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.executor.linux.Posix;
import org.quorate.state.Command;

/** Two nodes in namespaces, with data that only fencing frees: first with a disk, then with an object. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WitnessIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** A link to the disk, so that a node can lose it. */
    private static final Path DISK = Path.of("/run/disk/shared");

    private ClusterUnderTest test;
    private FileWatchdogs watchdogs;
    private LoopDisk disk;
    private LabNode first;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        disk = LoopDisk.blank(folder, 512);
        test = ClusterUnderTest.setUp(List.of("n1", "n2"), List.of());
        watchdogs = new FileWatchdogs(test);
        first = test.node("n1");
        test.cluster().addSetting(first, FileWatchdogs.SETTING);
        test.cluster().addSetting(first, "metrics = 127.0.0.1:7485");
        test.prepareWith(FileWatchdogs::boot);
        test.begin();
        plugDisk();
        test.crm(first, "-w", "configure", "primitive", "data", "ocf:heartbeat:symlink", "params",
                "link=/run/data", "target=/", "meta", "isolation=watchdog");
    }

    @AfterAll
    void end() throws IOException {
        watchdogs.close();
        test.close();
        disk.close();
    }

    private void plugDisk() throws IOException {
        for (var node : test.lab().nodes()) {
            Files.createSymbolicLink(node.seenFromHere(DISK), Path.of(disk.device()));
        }
    }

    private void awaitSubmitted() {
        test.mend();
        test.await("both have submitted", LIMIT,
                () -> test.lab().nodes().stream()
                        .allMatch(asked -> test.cluster().get(asked, "/v1/cluster/witness")
                                .filter(LabWitness::servesBoth).isPresent()));
    }

    private void restartWithItsWindow(LabNode node) throws IOException {
        long askedMs = Posix.bootTime().toMillis();
        node.exec("curl", "--silent", "--unix-socket", "/run/quorate/quorate.sock", "--json", "{}",
                "http://localhost/v1/cluster/restart");
        test.await("the daemon has ended", LIMIT, () -> !test.cluster().isUp(node));
        var deadline = Files.readString(node.seenFromHere(Path.of("/run/quorate/reset"))).split(" ", 2)[0];
        assertThat(Long.parseLong(deadline))
                .isGreaterThan(askedMs + Command.NodeRestarting.WINDOW.toMillis());
        test.mend();
    }

    private String metrics() throws IOException {
        return first.exec("curl", "--silent", "--noproxy", "*", "http://127.0.0.1:7485/metrics").text();
    }

    private Instant awaitData(LabNode node) throws IOException {
        var link = node.seenFromHere(Path.of("/run/data"));
        test.await(node.name() + " has the data", LIMIT, () -> Files.isSymbolicLink(link));
        return Files.getLastModifiedTime(link, LinkOption.NOFOLLOW_LINKS).toInstant();
    }

    @Order(1)
    @Test
    void oneCommandMakesThePairSafeOnceBothHaveWatchdogs() throws IOException {
        var second = test.another(first);
        long blank = disk.checksum();
        assertThat(test.cluster().crm(first, "cluster", "witness", "add", DISK.toString()).text())
                .hasLineCount(1).contains("n2 has no watchdog");
        assertThat(disk.checksum()).isEqualTo(blank);
        test.cluster().addSetting(second, FileWatchdogs.SETTING);
        test.crm(second, "cluster", "stop");
        test.mend();

        assertThat(test.crm(second, "cluster", "witness", "add", DISK.toString()).text())
                .contains("n1: has submitted", "n2: has submitted", "survives", "pauses its watchdog");
        awaitSubmitted();
        assertThat(FileWatchdogs.isArmed(first) && FileWatchdogs.isArmed(second)).isTrue();
        assertThat(test.crm(first, "status").text()).contains("Every service would survive one more loss");
    }

    @Order(2)
    @Test
    void aDeadWitnessCostsOnlyAWarningAlsoWhenDaemonsRestart() throws IOException {
        var owner = test.active("data");
        var started = awaitData(owner);
        test.crm(first, "--force", "configure", "rsc_defaults", "grace=30s");
        test.await("both have the grace", LIMIT,
                () -> test.cluster().get(first, "/v1/cluster/witness").orElseThrow().list("nodes",
                        node -> node.has("outlasts") && node.field("outlasts").duration().toSeconds() >= 30)
                        .equals(List.of(true, true)));
        for (var node : test.lab().nodes()) {
            Files.delete(node.seenFromHere(DISK));
        }
        test.await("the status warns", LIMIT,
                () -> test.cluster().crm(first, "status").text().contains("witness is degraded"));
        assertThat(test.cluster().crm(first, "cluster", "health").text()).contains("No such file",
                "NOT healthy");
        test.await("the metrics warn", LIMIT,
                () -> metrics().contains("quorate_witness_reachable{member=\"n1\"} 0"));
        assertThat(metrics()).contains("quorate_witness_submitted{member=\"n1\"} 1");

        test.cluster().daemon(owner).signal("KILL");
        test.mend();
        restartWithItsWindow(test.another(owner));
        plugDisk();
        test.crm(first, "configure", "rsc_defaults", "grace=2s");
        awaitSubmitted();

        assertThat(watchdogs.takeResets()).isEmpty();
        assertThat(awaitData(owner)).isEqualTo(started);
    }

    @Order(3)
    @Test
    void aHungOwnerIsResetBeforeTheTakeover() throws IOException {
        var owner = test.active("data");
        var other = test.another(owner);

        test.cluster().daemon(owner).signal("STOP");
        var started = awaitData(other);

        assertThat(watchdogs.takeResets()).containsOnlyKeys(owner)
                .allSatisfy((_, reset) -> assertThat(reset).isBefore(started));
        test.await("the survivor has withdrawn", LIMIT, () -> !FileWatchdogs.isArmed(other));
        awaitSubmitted();
    }

    @Order(4)
    @Test
    void maintenanceARemovalAndAStopDisarmTheWatchdog() throws IOException {
        var second = test.another(first);
        test.crm(first, "node", "maintenance", "n1");
        test.await("n1 has withdrawn", LIMIT, () -> !FileWatchdogs.isArmed(first));
        test.crm(first, "node", "ready", "n1");
        awaitSubmitted();

        test.crm(second, "cluster", "stop");
        test.await("both have withdrawn", LIMIT,
                () -> !FileWatchdogs.isArmed(first) && !FileWatchdogs.isArmed(second));
        awaitSubmitted();

        test.crm(first, "cluster", "witness", "remove");
        test.await("both have withdrawn again", LIMIT,
                () -> !FileWatchdogs.isArmed(first) && !FileWatchdogs.isArmed(second));
        assertThat(watchdogs.takeResets()).isEmpty();
    }

    @Order(5)
    @Test
    @Tag("release")
    void withAnObjectACutCableCostsTheIdleNode() throws IOException {
        ObjectServer.MINIO.startIn(test);
        assertThat(ObjectServer.MINIO.addTo(test, "mistyped").text()).hasLineCount(1)
                .contains("refuses the credentials");
        assertThat(ObjectServer.MINIO.addTo(test, ObjectServer.KEY).text()).contains("survives");
        assertThat(test.cluster().get(first, "/v1/cib").orElseThrow().value().line()).contains("sealed:")
                .doesNotContain(ObjectServer.KEY);
        awaitSubmitted();
        var owner = test.active("data");
        var idle = test.another(owner);
        var started = awaitData(owner);
        int known = test.log(owner).length();

        idle.cutTowards(owner);
        test.await("the owner goes on alone", LIMIT,
                () -> test.log(owner).indexOf("warrant=fenced", known) >= 0);

        assertThat(watchdogs.takeResets()).containsOnlyKeys(idle);
        assertThat(awaitData(owner)).isEqualTo(started);
        awaitSubmitted();
    }

    @Order(6)
    @Test
    @Tag("release")
    void aDrillProvesIt() throws IOException {
        var owner = test.active("data");
        var other = test.another(owner);
        test.awaitDcAwayFrom("data");
        var drill = CompletableFuture.supplyAsync(() -> {
            try {
                return test.crm(other, "drill", "fence", owner.name(), "--check", "true", "--yes").text();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        test.await("the owner is reset", LIMIT, () -> !drill.getNow("").isEmpty() || !owner.isAlive());
        var started = awaitData(other);
        assertThat(watchdogs.takeResets()).containsOnlyKeys(owner)
                .allSatisfy((_, reset) -> assertThat(reset).isBefore(started));
        assertThat(drill.join()).contains("data would serve on " + other.name(), "What happened");
        assertThat(test.cluster().crm(other, "cluster", "health").text())
                .containsPattern("fence device witness: .*fenced " + owner.name());
    }
}
