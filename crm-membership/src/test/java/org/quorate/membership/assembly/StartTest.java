package org.quorate.membership.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.membership.FreePorts;
import org.quorate.membership.HostPort;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.membership.setup.ForeignAuthority;
import org.quorate.membership.setup.Security;
import org.quorate.membership.setup.VoterMarker;

/** The checks of disk and ports at start-up, and their messages. */
@Tag("clusters")
class StartTest {

    private static final NodeName N1 = new NodeName("n1");

    @TempDir
    Path folder;

    @AutoClose
    private TestCluster cluster = new TestCluster(Path.of("unset"));

    /** Starts a single voter so that it creates its log, then stops it. */
    private Path stoppedWithLog() throws IOException, LogStartFailed {
        cluster = new TestCluster(folder, "n1").insecure();
        var node = cluster.start("n1");
        for (int i = 0; i < 5; i++) {
            assertThat(node.submit("line " + i)).isInstanceOf(Submission.Agreed.class);
        }
        cluster.close(node);
        return cluster.dataFolder(N1);
    }

    private static Path find(Path folder, String name) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.getFileName().toString().matches(name)).findFirst()
                    .orElseThrow();
        }
    }

    private static void deleteAll(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private ThrowingCallable start() {
        return () -> cluster.start("n1");
    }

    @Test
    void aSingleVoterFindsItsLogAgain() throws IOException, LogStartFailed {
        stoppedWithLog();

        var again = cluster.start("n1");

        assertThat(again.submit("more")).isInstanceOf(Submission.Agreed.class);
        assertThat(again.state().lines()).hasSize(6);
        await().atMost(TestCluster.LIMIT).until(() -> again.membership().view().counts());
    }

    /** Ratis remembers the peers of a first start, and would refuse others even before any election. */
    @Test
    void aMistakeInThePeersCanBeCorrectedBeforeTheFirstElection() throws IOException, LogStartFailed {
        cluster = new TestCluster(folder, "n1", "n2", "n3", "mistake").insecure();
        cluster.close(cluster.start("n1"));
        cluster.peers.remove(new NodeName("mistake"));

        cluster.startAll();

        assertThat(cluster.leader().submit("first")).isInstanceOf(Submission.Agreed.class);
    }

    @Test
    void refusesToStartWithoutItsDataFolder() throws IOException, LogStartFailed {
        deleteAll(stoppedWithLog());

        assertThatThrownBy(start()).isInstanceOf(LogStartFailed.class)
                .hasMessageContaining("data folder is missing")
                .hasMessageContaining(cluster.dataFolder(N1).toString());
        assertThat(cluster.dataFolder(N1)).doesNotExist();
    }

    @Test
    void refusesToStartWithoutItsLog() throws IOException, LogStartFailed {
        var raft = stoppedWithLog().resolve("raft");
        deleteAll(raft);

        assertThatThrownBy(start()).isInstanceOf(LogStartFailed.class)
                .hasMessageContaining("the log of this node is gone").hasMessageContaining(raft.toString());
        assertThat(raft).doesNotExist();
    }

    @Test
    void aMissingMarkerIsReported() throws IOException, LogStartFailed {
        Files.delete(stoppedWithLog().resolve(VoterMarker.FILE));

        assertThatThrownBy(start()).isInstanceOf(LogStartFailed.class)
                .hasMessageContaining("marker is missing");
    }

    /** Ratis leaves the file truncated if the disk is full. */
    @ParameterizedTest
    @ValueSource(strings = {"", "#\n", "#\n#Sat Dec 19 00:00:00 UTC 2026\nterm=", "term=3\n"})
    void aTruncatedTermFileIsRepaired(String left) throws IOException, LogStartFailed {
        var meta = find(stoppedWithLog(), "raft-meta");
        long before = term(Files.readString(meta));
        Files.writeString(meta, left);

        var again = cluster.start("n1");

        assertThat(again.submit("more")).isInstanceOf(Submission.Agreed.class);
        assertThat(again.state().lines()).hasSize(6);
        assertThat(term(Files.readString(meta))).isGreaterThan(before + 1000);
    }

    private static long term(String meta) {
        return meta.lines().filter(line -> line.startsWith("term=")).findFirst()
                .map(line -> Long.parseLong(line.substring("term=".length()))).orElseThrow();
    }

    @Test
    void aVoterWithARepairedTermFileRejoins() throws IOException, LogStartFailed {
        cluster = new TestCluster(folder, "n1", "n2", "n3").insecure().startAll();
        assertThat(cluster.leader().submit("before")).isInstanceOf(Submission.Agreed.class);
        var node = cluster.follower();
        cluster.crash(node);
        Files.writeString(find(cluster.dataFolder(node.name()), "raft-meta"), "");

        var again = cluster.start(node.name().value());

        await().atMost(TestCluster.LIMIT)
                .until(() -> again.submit("after", Duration.ofSeconds(3)) instanceof Submission.Agreed);
        await().atMost(TestCluster.LIMIT).until(() -> again.membership().view().counts());
        assertThat(again.state().lines()).contains("before", "after");
    }

    @Test
    void aFlippedByteInTheLogIsFoundAndTheFolderLeftAsItIs() throws IOException, LogStartFailed {
        var log = find(stoppedWithLog(), "log_.*");
        try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(60);
            int old = file.read();
            file.seek(60);
            file.write(old ^ 0x40);
        }
        var damaged = Files.readAllBytes(log);

        assertThatThrownBy(start()).isInstanceOf(LogStartFailed.class)
                .hasMessageContaining("the log is damaged").hasMessageContaining(log.toString());
        assertThat(log).hasBinaryContent(damaged);
    }

    @Test
    void anotherNodesFolderIsRefused() throws IOException, LogStartFailed {
        var data = stoppedWithLog();
        var marker = VoterMarker.read(data);
        new VoterMarker(marker.cluster(), new NodeName("n9"), 1, marker.log()).write(data);

        assertThatThrownBy(start()).isInstanceOf(LogStartFailed.class)
                .hasMessageContaining("belongs to node n9, not to n1");
    }

    @Test
    void aLogPortInUseIsReported() throws IOException {
        cluster = new TestCluster(folder, "n1").insecure();
        var raft = cluster.settings(N1, new Security.Insecure()).own().raft();

        try (var taken = new ServerSocket(raft.port(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(taken.isBound()).isTrue();
            assertThatThrownBy(start()).isInstanceOf(LogStartFailed.class)
                    .hasMessageContaining("the log's port is taken").hasMessageContaining(raft.toString());
        }
    }

    @Test
    void aFailedStartLeavesThePortsFreeForTheNext() throws IOException, LogStartFailed {
        var marker = stoppedWithLog().resolve(VoterMarker.FILE);
        var text = Files.readString(marker);
        Files.writeString(marker, text.replace("\"n1\"", "\"n9\""));
        assertThatThrownBy(start()).isInstanceOf(LogStartFailed.class);

        Files.writeString(marker, text);

        assertThat(cluster.start("n1").submit("x")).isInstanceOf(Submission.Agreed.class);
    }

    /** If the node's own name does not resolve, it listens on all addresses. */
    @Test
    void unresolvedHostNamesDoNotPreventAStart() throws IOException, LogStartFailed {
        cluster = new TestCluster(folder, "n1", "n2", "n3").insecure();
        cluster.startAll();
        var node = cluster.follower();
        cluster.crash(node);
        var peers = new TreeMap<>(cluster.peers);
        peers.replaceAll((name, peer) -> cluster.leader().name().equals(name)
                ? peer
                : new PeerSettings(peer.links().stream().map(StartTest::nameless).toList(),
                        nameless(peer.raft()), peer.role()));

        var again = cluster.start(new MembershipSettings(node.name(), peers, cluster.dataFolder(node.name()),
                new Security.Insecure(), cluster.timings));

        assertThat(cluster.leader().submit("x")).isInstanceOf(Submission.Agreed.class);
        await().atMost(TestCluster.LIMIT).until(() -> again.state().lines().contains("x"));
    }

    private static HostPort nameless(HostPort place) {
        return new HostPort("no-such-host.invalid", place.port());
    }

    @Test
    void peersWithClusterKeysConnectAndAForeignCertificateIsRejected()
            throws IOException, InterruptedException, LogStartFailed {
        cluster = new TestCluster(folder, "n1", "n2", "n3");
        var setup = new ClusterSetup(folder);
        setup.make(new TreeSet<>(cluster.peers.keySet()));
        var n3 = new NodeName("n3");
        var ours = setup.security(n3);
        cluster.start(cluster.settings(N1, setup.security(N1)));
        cluster.start(cluster.settings(new NodeName("n2"), setup.security(new NodeName("n2"))));

        var stranger = cluster
                .start(cluster.settings(n3, ForeignAuthority.forge(folder.resolve("foreign"), ours, n3)));
        for (int i = 0; i < 3; i++) {
            assertThat(cluster.node("n1").submit("secret " + i)).isInstanceOf(Submission.Agreed.class);
            assertThat(cluster.node("n2").submit("secret " + i)).isInstanceOf(Submission.Agreed.class);
        }

        assertThat(stranger.submit("let me in", Duration.ofSeconds(2)))
                .isNotInstanceOf(Submission.Agreed.class);
        assertThat(stranger.state().lines()).isEmpty();
        cluster.close(stranger);
        var admitted = cluster.start(cluster.settings(n3, ours));
        await().atMost(TestCluster.LIMIT).until(() -> admitted.state().lines().size() == 6);
    }

    @Test
    void aConnectionToTheWrongNodeIsClosedAndReported()
            throws IOException, InterruptedException, LogStartFailed {
        cluster = new TestCluster(folder, "n1", "n2", "n3");
        var n2 = new NodeName("n2");
        var setup = new ClusterSetup(folder);
        setup.make(new TreeSet<>(cluster.peers.keySet()));
        cluster.start(cluster.settings(n2, setup.security(n2)));
        var place = Objects.requireNonNull(cluster.peers.get(n2)).raft();
        cluster.peers.put(new NodeName("n3"),
                new PeerSettings(List.of(FreePorts.next()), place, MemberRole.NODE));
        cluster.peers.put(n2,
                new PeerSettings(List.of(FreePorts.next()), FreePorts.next(), MemberRole.NODE));

        var caller = cluster.start(cluster.settings(N1, setup.security(N1)));

        await().atMost(TestCluster.LIMIT).until(() -> caller.notices().stream()
                .anyMatch(line -> line.contains("certificate of n2")
                        && line.contains("it answers at " + place + ", the address of node n3")));
    }

    @Test
    void aWrongClusterKeyIsReportedOnBothSides() throws IOException, InterruptedException, LogStartFailed {
        cluster = new TestCluster(folder, "n1", "n2");
        var setup = new ClusterSetup(folder);
        setup.make(new TreeSet<>(cluster.peers.keySet()));
        Files.writeString(setup.security(N1).clusterKey(), "00".repeat(32));

        var one = cluster.start(cluster.settings(N1, setup.security(N1)));
        var two = cluster.start(cluster.settings(new NodeName("n2"), setup.security(new NodeName("n2"))));

        await().atMost(TestCluster.LIMIT).until(() -> one.notices().stream()
                .anyMatch(line -> line.contains("node n2") && line.contains("wrong key")));
        await().atMost(TestCluster.LIMIT).until(() -> two.notices().stream()
                .anyMatch(line -> line.contains("node n1") && line.contains("wrong key")));
    }

    @Test
    void anUnreadableClusterKeyIsNamed() throws IOException {
        cluster = new TestCluster(folder, "n1").insecure();
        var key = Files.writeString(folder.resolve("cluster.key"), "not hexadecimal");
        var security = new Security.Secured(key, key, key, key);

        assertThatThrownBy(() -> cluster.start(cluster.settings(N1, security)))
                .isInstanceOf(LogStartFailed.class)
                .hasMessageContaining("cluster key").hasMessageContaining(key.toString());
    }
}
