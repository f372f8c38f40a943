package org.quorate.membership.assembly;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.membership.Timings;
import org.quorate.membership.keys.Generation;
import org.quorate.membership.keys.HeldKeys;
import org.quorate.membership.keys.KeyFile;
import org.quorate.membership.keys.Rotation;
import org.quorate.membership.setup.ClusterSetup;

/** Changes the keys of two nodes and an arbiter that run, are off, or run altered code. */
@Tag("clusters")
class KeyRotationTest {

    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final NodeName ARBITER = new NodeName("arb");
    /** With these, every voter has purged the start of its log. */
    private static final int MANY = 1700;

    @TempDir
    private Path folder;
    private TestCluster cluster;
    private ClusterSetup setup;

    @BeforeEach
    void start() throws Exception {
        cluster = new TestCluster(folder, "n1", "n2", "arb");
        cluster.timings = Timings.from(Duration.ofSeconds(2));
        cluster.peers.computeIfPresent(ARBITER,
                (_, peer) -> new PeerSettings(peer.links(), peer.raft(), MemberRole.ARBITER));
        setup = new ClusterSetup(folder);
        setup.make(new TreeSet<>(cluster.peers.keySet()));
        for (var name : cluster.peers.keySet()) {
            start(name);
        }
        awaitEverybodyHeard();
    }

    @AfterEach
    void end() {
        cluster.close();
    }

    private TestCluster.Node start(NodeName name) throws LogStartFailed {
        return cluster.start(cluster.settings(name, setup.security(name)));
    }

    private TestCluster.Node node(NodeName name) {
        return cluster.node(name.value());
    }

    private HeldKeys keys(NodeName name) {
        return node(name).membership().exchange().keys().held();
    }

    private void awaitEverybodyHeard() {
        await().atMost(TestCluster.LIMIT).until(() -> cluster.running.values().stream()
                .allMatch(node -> node.membership().view().counts()
                        && node.membership().votersAnswering().containsAll(cluster.running.keySet())));
    }

    private void rotate(Set<NodeName> voters, NodeName... restricting) throws IOException {
        var present = new TreeSet<>(cluster.running.keySet());
        present.retainAll(voters);
        node(N1).membership().exchange().rotate(
                new Rotation(new TreeSet<>(voters), present, new TreeSet<>(List.of(restricting)),
                        new TreeSet<>()));
        await().atMost(TestCluster.LIMIT).until(() -> present.stream().allMatch(node -> Collections
                .disjoint(keys(node).keyring().behind().keySet(), present)
                && keys(node).keyring().newest().equals(keys(N1).keyring().newest())));
    }

    private void rotate(NodeName... restricting) throws IOException {
        rotate(cluster.peers.keySet(), restricting);
    }

    private void submitMany() {
        for (int begun = 0; begun < MANY; begun += 100) {
            IntStream.range(0, 100).mapToObj(_ -> node(N1).membership().log()
                    .submit("x".repeat(1500).getBytes(UTF_8), TestCluster.LIMIT).toCompletableFuture())
                    .toList()
                    .forEach(answer -> assertThat(answer.join()).isInstanceOf(Submission.Agreed.class));
        }
    }

    private void awaitLine(NodeName name, String line) {
        await().atMost(TestCluster.LIMIT).until(() -> node(name).state().lines().contains(line));
    }

    private void write(NodeName by, String line) {
        assertThat(node(by).submit(line, TestCluster.LIMIT)).isInstanceOf(Submission.Agreed.class);
    }

    @Test
    void everyKeyChangesAndNoHeartbeatIsRefused() throws Exception {
        var before = node(N2).membership().exchange().keys().credentials();

        rotate();
        rotate();
        write(N2, "after");

        awaitLine(ARBITER, "after");
        assertThat(node(N2).membership().exchange().keys().credentials().privateKey())
                .isNotEqualTo(before.privateKey());
        assertThat(keys(N2).keyring().generations()).singleElement().extracting(Generation::number)
                .isEqualTo(2);
        assertThat(setup.security(N2).clusterKey()).doesNotExist();
        assertThat(cluster.running.values()).allSatisfy(node -> assertThat(node.notices())
                .noneMatch(notice -> notice.contains("key") || notice.contains("certificate")));
        cluster.close(node(N2));
        start(N2);
        awaitEverybodyHeard();
    }

    @Test
    void aNodeThatWasOffCatchesUpFromTheRestrictedArbitersSnapshotAlone() throws Exception {
        await().atMost(TestCluster.LIMIT)
                .until(() -> Files.exists(cluster.dataFolder(N1).resolve("certificates/n2.pem")));
        cluster.crash(node(N2));
        rotate(ARBITER);
        rotate();
        submitMany();
        write(N1, "last");
        awaitLine(ARBITER, "last");
        cluster.crash(node(N1));

        start(N2);

        awaitLine(N2, "last");
        write(N2, "back");
        await().atMost(TestCluster.LIMIT).until(() -> keys(ARBITER).keyring().behind().isEmpty());
        assertThat(keys(ARBITER).sealingSecrets()).isEmpty();
        assertThat(keys(N2).sealingSecrets()).hasSize(3);
    }

    /** Its replica applies the change, and asks for the confirmation, while it is still being opened. */
    @Test
    void aNodeThatStoppedBeforeItConfirmedItsNewKeysConfirmsThemWhenItStarts() throws Exception {
        await().atMost(TestCluster.LIMIT)
                .until(() -> Files.exists(cluster.dataFolder(N1).resolve("certificates/n2.pem")));
        var obstacle = Files.createDirectory(KeyFile.beside(setup.security(N2).clusterKey()));
        node(N1).membership().exchange().rotate(new Rotation(new TreeSet<>(cluster.peers.keySet()),
                new TreeSet<>(Set.of(N1, ARBITER)), new TreeSet<>(), new TreeSet<>()));
        await().atMost(TestCluster.LIMIT).until(() -> keys(N2).keyring().newest().number() == 1);
        submitMany();
        cluster.crash(node(N1));
        cluster.crash(node(ARBITER));
        await().atMost(TestCluster.LIMIT).until(() -> !node(N2).leads());
        Files.delete(obstacle);
        await().atMost(TestCluster.LIMIT).until(() -> node(N2).membership().exchange().trouble().isEmpty());
        cluster.close(node(N2));

        start(N2);
        assertThat(keys(N2).keyring().behind()).containsKey(N2);
        start(N1);
        start(ARBITER);

        await().atMost(TestCluster.LIMIT).until(() -> keys(N2).keyring().behind().isEmpty());
    }

    @Test
    void anAlteredArbiterGetsNeitherAnEntryNorASnapshotAccepted() throws Exception {
        rotate(ARBITER);
        assertThat(node(ARBITER).submit("honest")).isInstanceOf(Submission.Refused.class);
        node(ARBITER).state().takesAnything = true;
        await().atMost(TestCluster.LIMIT).until(() -> {
            cluster.leader().membership().handOver(ARBITER);
            return node(ARBITER).leads();
        });

        write(ARBITER, "forged");
        write(N1, "signed");
        awaitLine(N2, "signed");
        assertThat(node(N2).state().lines()).doesNotContain("forged");

        cluster.crash(node(N2));
        await().atMost(TestCluster.LIMIT).until(() -> {
            node(ARBITER).membership().handOver(N1);
            return node(N1).leads();
        });
        submitMany();
        write(N1, "last");
        awaitLine(ARBITER, "last");
        cluster.crash(node(N1));
        var returned = start(N2);
        await().atMost(TestCluster.LIMIT).until(() -> returned.notices().stream()
                .anyMatch(notice -> notice.contains("no data node has signed it")));
        assertThat(returned.state().lines()).doesNotContain("forged", "last");
    }

    @Test
    void theKeysOfAVoterThatWasLeftOutAreWorthNothing() throws Exception {
        var old = node(N2).membership().exchange().keys().credentials().chain();
        cluster.crash(node(N2));

        rotate(Set.of(N1, ARBITER));

        await().atMost(TestCluster.LIMIT).untilAsserted(() -> assertThatThrownBy(
                () -> node(N1).membership().exchange().keys().check(old))
                .hasMessageContaining("rotate-keys"));
        write(N1, "secret");
        var thief = start(N2);
        await().atMost(TestCluster.LIMIT).until(() -> node(N1).notices().stream()
                .anyMatch(notice -> notice.contains("heartbeats from node n2")));
        assertThat(thief.submit("mine", Duration.ofSeconds(1))).isNotInstanceOf(Submission.Agreed.class);
        assertThat(thief.state().lines()).doesNotContain("secret");
    }

    @Test
    void aRestrictedArbiterRunsRemoteCommandsButSendsNone() throws IOException {
        rotate(ARBITER);
        cluster.running.values()
                .forEach(node -> node.membership()
                        .handleRemoteCommandsWith(CompletableFuture::completedFuture));
        var request = "stop".getBytes(UTF_8);

        await().atMost(TestCluster.LIMIT).untilAsserted(() -> {
            assertThat(node(N1).membership().give(ARBITER, request)).succeedsWithin(TestCluster.LIMIT)
                    .isEqualTo(request);
            assertThat(node(ARBITER).membership().give(N1, request)).failsWithin(TestCluster.LIMIT)
                    .withThrowableThat().withMessageContaining("sends no remote command");
        });
    }
}
