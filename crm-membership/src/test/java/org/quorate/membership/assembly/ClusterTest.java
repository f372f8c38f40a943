package org.quorate.membership.assembly;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.Owner;
import org.quorate.membership.Submission;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.membership.assembly.TestCluster.Node;

/** Tests Ratis, heartbeats and lease rules together, with three real members on loopback. */
@Tag("clusters")
class ClusterTest {

    private static final int MOVES = 5;
    private static final Incarnation ONE = new Incarnation(1);

    @TempDir
    Path folder;

    @AutoClose
    private TestCluster cluster = new TestCluster(Path.of("unset"));

    @BeforeEach
    void start() throws IOException {
        cluster = new TestCluster(folder, "n1", "n2", "n3").insecure().startAll();
    }

    private void joinAll() {
        for (var node : List.copyOf(cluster.running.values())) {
            submitWithRetries(() -> node, "join " + node.name() + " 1");
            node.membership().incarnation(ONE);
        }
        cluster.running.values().forEach(ClusterTest::awaitLease);
    }

    private static void awaitLease(Node node) {
        await().atMost(TestCluster.LIMIT).until(() -> holdsLease(node));
    }

    private static boolean holdsLease(Node node) {
        return node.membership().lease().isHeld(node.membership().clock().nanos());
    }

    private static Submission.Agreed agreed(Submission submission) {
        assertThat(submission).isInstanceOf(Submission.Agreed.class);
        return (Submission.Agreed) submission;
    }

    /** Retries the submission. On a busy machine an election may be slow, or a delayed leader may resign. */
    private static void submitWithRetries(Supplier<Node> by, String line) {
        await().atMost(TestCluster.LIMIT.multipliedBy(2)).until(
                () -> by.get().submit(line, Duration.ofSeconds(3)), Submission.Agreed.class::isInstance);
    }

    @Test
    void allNodesApplyAllSubmissionsInTheSameOrder() {
        for (var node : cluster.running.values()) {
            for (int i = 0; i < 5; i++) {
                agreed(node.submit("from " + node.name() + " " + i));
            }
        }

        var expected = cluster.leader().state().lines();
        assertThat(expected).hasSize(15);
        await().atMost(TestCluster.LIMIT).untilAsserted(() -> assertThat(cluster.running.values())
                .allSatisfy(node -> assertThat(node.state().lines()).isEqualTo(expected)));
    }

    /** A voter counts from its token's entry on, even if that arrives inside a snapshot. */
    @Test
    void aSubmissionReturnsTheIndexOfItsEntry() {
        long last = cluster.leader().membership().log().appliedIndex();
        for (var node : cluster.running.values()) {
            long index = agreed(node.submit("from " + node.name())).index();

            assertThat(index).isGreaterThan(last);
            assertThat(cluster.leader().membership().log().appliedIndex()).isGreaterThanOrEqualTo(index);
            last = index;
        }
    }

    @Test
    void membersHoldTheirLeasesAndAnIdleClusterWritesNothing() {
        joinAll();
        // A voter that does not count yet may still write its token to the log.
        await().atMost(TestCluster.LIMIT).until(() -> cluster.running.values().stream()
                .allMatch(node -> node.membership().view().counts()));
        await().atMost(TestCluster.LIMIT).until(() -> cluster.running.values().stream()
                .map(node -> node.membership().log().appliedIndex()).distinct().count() == 1);
        long before = cluster.node("n1").membership().log().appliedIndex();

        await().pollDelay(Duration.ofSeconds(2)).atMost(TestCluster.LIMIT).until(() -> true);

        assertThat(cluster.running.values()).allMatch(ClusterTest::holdsLease);
        assertThat(cluster.node("n1").membership().log().appliedIndex()).isEqualTo(before);
    }

    @Test
    void survivorsContinueAndReportADeadLeaderAsSilent() {
        joinAll();
        var dead = cluster.leader();
        cluster.running.values().forEach(node -> node.membership()
                .watch(cluster.peers.keySet().stream().map(name -> new Owner(name, ONE)).toList()));

        cluster.crash(dead);

        submitWithRetries(cluster::leader, "after");
        await().atMost(TestCluster.LIMIT).until(() -> cluster.running.values().stream()
                .flatMap(node -> node.events().stream())
                .anyMatch(event -> event instanceof MembershipEvent.NodeSilent silent
                        && silent.node().equals(dead.name()) && silent.silentForByVoter().size() >= 2));
        cluster.running.values().forEach(ClusterTest::awaitLease);
    }

    @Test
    void aTakeoverIsClearedOnlyAfterTheWait() {
        joinAll();
        var dead = cluster.follower();
        long diedAt = System.nanoTime();
        cluster.crash(dead);
        var survivor = cluster.leader();
        var loss = agreed(survivor.submit("lost " + dead.name() + " 1"));

        survivor.membership().ask(new TakeoverQuestion(1, loss.index(), List.of(new Owner(dead.name(), ONE)),
                cluster.timings.takeoverWait()));

        await().atMost(TestCluster.LIMIT).pollInterval(Duration.ofMillis(5))
                .until(() -> survivor.saw(MembershipEvent.TakeoverCleared.class));
        assertThat(Duration.ofNanos(System.nanoTime() - diedAt))
                .isGreaterThan(cluster.timings.takeoverWait()
                        .minus(cluster.timings.heartbeatPeriod().multipliedBy(2)));
    }

    @Test
    void aNodeDeclaredLostLosesItsLeaseAndHoldsOneAgainUnderANewIncarnation() {
        joinAll();
        var node = cluster.follower();

        agreed(cluster.leader().submit("lost " + node.name() + " 1"));
        await().atMost(TestCluster.LIMIT).until(() -> node.saw(MembershipEvent.DeclaredLost.class));
        assertThat(holdsLease(node)).isFalse();

        agreed(node.submit("join " + node.name() + " 2"));
        node.membership().incarnation(new Incarnation(2));
        awaitLease(node);
    }

    @Test
    void anIsolatedLeaderSubmitsNothingAndLosesItsLease() {
        joinAll();
        var leader = cluster.leader();
        List.copyOf(cluster.running.values()).parallelStream()
                .filter(other -> !other.name().equals(leader.name())).forEach(cluster::crash);
        await().atMost(TestCluster.LIMIT).until(() -> leader.saw(MembershipEvent.LeaseEnded.class));
        long end = leader.membership().log().appliedIndex();

        var submission = leader.submit("alone", Duration.ofMillis(500));

        assertThat(submission).isInstanceOf(Submission.Refused.class);
        await().atMost(TestCluster.LIMIT).until(() -> !leader.leads());
        assertThat(leader.membership().log().appliedIndex()).isEqualTo(end);
    }

    @Test
    void theStateSurvivesAFullClusterRestart() throws LogStartFailed {
        joinAll();
        agreed(cluster.leader().submit("kept"));
        cluster.close();
        cluster.running.clear();

        cluster.startAll();
        agreed(cluster.leader().submit("after"));

        await().atMost(TestCluster.LIMIT).untilAsserted(() -> assertThat(cluster.running.values())
                .allSatisfy(node -> assertThat(node.state().lines()).contains("kept", "after")));
        cluster.running.values().forEach(
                node -> await().atMost(TestCluster.LIMIT).until(() -> node.membership().view().counts()));
    }

    @Test
    void aPeerThatFellBehindThePurgedLogInstallsASnapshot() throws LogStartFailed {
        var behind = cluster.follower();
        cluster.crash(behind);
        var leader = cluster.leader();
        var line = "x".repeat(2000);
        for (int i = 0; i < 14; i++) {
            var batch = new ArrayList<CompletableFuture<Submission>>();
            for (int j = 0; j < 100; j++) {
                batch.add(leader.membership().log().submit(line.getBytes(UTF_8),
                        Duration.ofSeconds(20)).toCompletableFuture());
            }
            batch.forEach(CompletableFuture::join);
        }

        var again = cluster.start(behind.name().value());

        await().atMost(TestCluster.LIMIT)
                .until(() -> again.state().lines().size() >= leader.state().lines().size());
        assertThat(again.state().lines()).isEqualTo(leader.state().lines());
        assertThat(folder.resolve(leader.name().value()))
                .satisfies(data -> assertThat(size(data)).isLessThan(6_000_000));
        await().atMost(TestCluster.LIMIT).until(() -> again.membership().view().counts());
    }

    /**
     * After a clean close the node's snapshot ends with an internal entry: the token of its previous life.
     */
    @Test
    void aNodeThatWasClosedCleanlyCountsAgainWithoutAnyFurtherCommand() throws LogStartFailed {
        joinAll();
        var node = cluster.follower();
        for (int life = 0; life < 2; life++) {
            cluster.close(node);
            var again = cluster.start(node.name().value());
            await().atMost(TestCluster.LIMIT).until(() -> again.membership().view().counts());
            node = again;
        }
    }

    private static long size(Path data) {
        try (var files = Files.walk(data)) {
            return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void leadershipMovesOnRequestAndOnACleanClose() {
        var leader = cluster.leader();
        var other = cluster.follower();

        await().atMost(TestCluster.LIMIT).pollInterval(Duration.ofMillis(200)).until(() -> {
            leader.membership().handOver(other.name());
            return other.leads();
        });
        agreed(other.submit("moved"));
        cluster.close(other);

        agreed(cluster.leader().submit("and back"));
    }

    @Test
    void aLeadershipTransferDuringWritesLosesNoCommittedEntry() {
        cluster.crash(cluster.node("n3"));
        for (int move = 0; move < MOVES; move++) {
            submitWithRetries(cluster::leader, "before " + move);
            var from = cluster.leader();
            var to = cluster.follower();
            await().atMost(TestCluster.LIMIT).pollInterval(Duration.ofMillis(200)).until(() -> {
                var _ = from.membership().log().submit("move".getBytes(UTF_8), Duration.ofSeconds(10));
                from.membership().handOver(to.name());
                return to.leads();
            });

            assertThat(to.state().lines()).contains("before " + move);
        }
    }

    @Test
    void aNodeThatStartsAloneHasNoLeaderAndHoldsNoLease() throws LogStartFailed {
        cluster.close();
        cluster.running.clear();

        var alone = cluster.start("n1");
        var submission = alone.submit("x", Duration.ofMillis(300));

        assertThat(submission).isInstanceOf(Submission.Refused.class);
        assertThat(alone.membership().log().leadership()).isEqualTo(new Leadership.NoLeader());
        assertThat(alone.membership().view().counts()).isFalse();
    }

    @Test
    void everyPeerIsHeardByEveryVoter() {
        joinAll();

        await().atMost(TestCluster.LIMIT).untilAsserted(() -> assertThat(cluster.running.values())
                .allSatisfy(node -> assertThat(node.membership().view().hears()).hasSize(3).allSatisfy(
                        (_, hears) -> assertThat(hears)
                                .containsExactlyElementsOf(new TreeSet<>(cluster.peers.keySet())))));
    }

    /** The new leader's first entry reaches the old one just before it closes, so the reply is often lost. */
    @Test
    void aLeaderThatRestartsWhileAnotherVoterIsDownLeavesAWorkingLog() throws LogStartFailed {
        cluster.crash(cluster.follower());

        for (int round = 0; round < 3; round++) {
            submitWithRetries(cluster::leader, "before restart " + round);
            var leader = cluster.leader();
            cluster.close(leader);
            cluster.start(leader.name().value());
        }

        submitWithRetries(cluster::leader, "after");
    }
}
