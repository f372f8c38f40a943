package org.quorate.membership.assembly;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.quorate.membership.assembly.TestCluster.LIMIT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.Submission;
import org.quorate.membership.assembly.TestCluster.Node;

/** Writes fail because folders stand where files are to be made. That needs no root, and also stops root. */
@Tag("clusters")
class UnwritableLogTest {

    private static final int SEGMENTS_BLOCKED = 50;

    private final List<Path> obstacles = new ArrayList<>();
    private TestCluster cluster;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        cluster = new TestCluster(folder, "n1", "n2", "n3").insecure().startAll();
        assertThat(cluster.leader().submit("before")).isInstanceOf(Submission.Agreed.class);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aReplicaThatCannotStoreAnEntryIsOpenedAgainAndCatchesUp() throws IOException {
        var node = cluster.follower();
        blockTheDisk(node);
        // A new term begins a new segment.
        long next = cluster.leader().membership().log().appliedIndex() + 1;
        for (long index = next; index < next + SEGMENTS_BLOCKED; index++) {
            block(logFolder(node).resolve("log_inprogress_" + index));
        }
        var leader = cluster.leader();
        cluster.close(leader);
        await().atMost(LIMIT).until(() -> hasFault(node));

        clearTheObstacles();

        assertRecovers(node);
    }

    @Test
    void aReplicaThatCannotStoreItsPeersIsOpenedAgainAndCatchesUp() throws IOException {
        var node = cluster.follower();
        blockTheDisk(node);
        block(logFolder(node).resolve("raft-meta.conf.tmp"));
        // The first entry of a new leader names the peers.
        cluster.close(cluster.leader());
        await().atMost(LIMIT).until(() -> hasFault(node));

        clearTheObstacles();

        assertRecovers(node);
    }

    /** @param failsItsTest false for a disk that has room again by the time that it is tested */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void candidatesThatCannotStoreTheirVotesWaitForTheirDisks(boolean failsItsTest) throws IOException {
        if (failsItsTest) {
            cluster.running.values().forEach(this::blockTheDisk);
        }
        for (var node : cluster.running.values()) {
            block(logFolder(node).resolve("raft-meta.tmp"));
        }
        cluster.crash(cluster.leader());
        await().atMost(LIMIT).until(() -> cluster.running.values().stream().anyMatch(this::hasFault));

        clearTheObstacles();

        cluster.running.values().forEach(this::assertRecovers);
    }

    @Test
    void aReplicaThatIsSuspendedFindsOutThatItsDiskTakesNoWrites() throws IOException {
        var node = cluster.follower();
        blockTheDisk(node);

        node.membership().replica().suspend();
        assertThat(node.membership().view().logFault().orElseThrow()).contains("takes no writes");
        node.membership().replica().resume();
        clearTheObstacles();

        assertRecovers(node);
    }

    @Test
    void aSubmissionThatWaitsForALeaderOutlastsItsReplica() {
        var node = cluster.leader();
        cluster.running.values().forEach(each -> each.membership().replica().suspend());
        node.membership().replica().resume();
        var submission = node.membership().log().submit("meanwhile".getBytes(UTF_8), LIMIT);

        node.membership().replica().suspend();
        cluster.running.values().forEach(each -> each.membership().replica().resume());

        assertThat(submission).succeedsWithin(LIMIT).isInstanceOf(Submission.Agreed.class);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(node.state().lines()).containsOnlyOnce("meanwhile"));
    }

    private void assertRecovers(Node node) {
        await().atMost(LIMIT).until(() -> !hasFault(node));
        assertThat(node.submit("after", LIMIT)).isInstanceOfSatisfying(Submission.Agreed.class,
                agreed -> await()
                        .atMost(LIMIT).until(() -> node.membership().log().appliedIndex() >= agreed.index()));
        assertThat(node.state().lines()).containsOnlyOnce("before");
        assertThat(node.events()).noneMatch(MembershipEvent.LogFailed.class::isInstance);
    }

    private boolean hasFault(Node node) {
        return node.membership().view().logFault().isPresent();
    }

    private Path logFolder(Node node) throws IOException {
        try (var files = Files.walk(cluster.dataFolder(node.name()))) {
            return files.filter(file -> file.endsWith("current")).findFirst().orElseThrow();
        }
    }

    private void blockTheDisk(Node node) {
        block(cluster.dataFolder(node.name()).resolve("write-test.new"));
    }

    /** A folder that is not empty cannot be removed in passing. */
    private void block(Path file) {
        assertThat(file.resolve("obstacle").toFile().mkdirs()).isTrue();
        obstacles.add(file);
    }

    private void clearTheObstacles() throws IOException {
        for (var obstacle : obstacles) {
            Files.delete(obstacle.resolve("obstacle"));
            Files.deleteIfExists(obstacle);
        }
    }
}
