package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two threads of a replica meet at the worst moment. The test holds one of them up at the log's lock. */
class ReplicaRacesTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long TERM = 5;
    /** More than the cache holds. */
    private static final int SEGMENTS = 6;

    private final LoneFollower voter = new LoneFollower();

    @Test
    void aVoteWaitsForTheEntryThatIsBeingAppended(@TempDir Path data) throws Exception {
        try (var server = started(data)) {
            append(server, voter.append(TERM, 0, 0));
            var ballot = RequestVoteRequestProto.newBuilder().setServerRequest(voter.fromLeader())
                    .setCandidateTerm(TERM + 1)
                    .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(TERM).setIndex(0)).build();
            var acknowledged = new FutureTask<>(() -> append(server, voter.append(TERM, 1, 1)));
            var voted = new FutureTask<>(() -> server.requestVote(ballot));

            var lock = RatisInternals.readLock(voter.logOf(server));
            lock.lock();
            try {
                Thread.ofPlatform().start(acknowledged);
                until(() -> isAnyThreadIn("appendImpl"));
                var voting = Thread.ofPlatform().start(voted);
                until(() -> voted.isDone() || voting.getState() == Thread.State.BLOCKED);
            } finally {
                lock.unlock();
            }

            assertThat(acknowledged.get(LIMIT.toSeconds(), TimeUnit.SECONDS).getMatchIndex()).isEqualTo(1);
            assertThat(voted.get(LIMIT.toSeconds(), TimeUnit.SECONDS).getServerReply().getSuccess())
                    .as("the vote for a candidate that lacks the acknowledged entry").isFalse();
        }
    }

    @Test
    void aCandidateRefusesADeposedLeaderAndFollowsTheWinner(@TempDir Path data) throws Exception {
        try (var server = started(data)) {
            append(server, voter.append(TERM, 0, 0));
            RatisInternals.stand(voter.replicaOf(server));

            assertThat(append(server, voter.append(TERM, 1, 1)).getResult())
                    .isEqualTo(AppendResult.NOT_LEADER);
            assertThat(append(server, voter.append(TERM + 1, 0, 0)).getResult())
                    .isEqualTo(AppendResult.SUCCESS);
            assertThat(voter.logOf(server).getTermIndex(0).getTerm()).isEqualTo(TERM + 1);
        }
    }

    @Test
    void anElectionThatWasHeldUpErasesNoLaterVote(@TempDir Path data) throws Exception {
        try (var server = started(data)) {
            var log = voter.logOf(server);
            var storage = voter.replicaOf(server).getRaftStorage();
            var terms = TermWrites.of(log, storage);

            log.persistMetadata(RaftStorageMetadata.valueOf(TERM + 1, RaftPeerId.valueOf("rival")));
            log.persistMetadata(RaftStorageMetadata.valueOf(TERM, server.getId()));
            log.persistMetadata(RaftStorageMetadata.valueOf(TERM + 1, null));

            assertThat(Files.readAllLines(
                    storage.getStorageDir().getCurrentDir().toPath().resolve(TermFile.NAME)))
                    .contains("term=" + (TERM + 1), "votedFor=rival");
            assertThat(terms.newestTerm()).isEqualTo(TERM + 1);
        }
    }

    @Test
    void aReplicaClosesWhileItsCacheIsDueForEviction(@TempDir Path data) throws Exception {
        var server = started(data);
        var replica = voter.replicaOf(server);
        var log = replica.getRaftLog();
        // Each term begins a segment, and reading an entry brings its segment into the cache.
        for (int index = 0; index < SEGMENTS; index++) {
            var request = voter.append(TERM + index, index, index).toBuilder();
            if (index > 0) {
                request.setPreviousLog(log.getLastEntryTermIndex().toProto());
            }
            append(server, request.build());
        }

        var closer = Thread.ofPlatform().daemon().unstarted(() -> ReplicaClosing.close(server, replica));
        var lock = RatisInternals.readLock(log);
        until(() -> !isAnyThreadIn("checkAndEvictCache"));
        lock.lock();
        try {
            closer.start();
            until(() -> isAnyThreadIn("close"));
            for (int index = 0; index < SEGMENTS; index++) {
                assertThat(log.get(index)).isNotNull();
            }
            var eviction = RatisInternals.cacheEviction(log);
            eviction.signal();
            until(() -> isAnyThreadIn("checkAndEvictCache") || Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread -> thread.getName().equals(eviction.toString())));
        } finally {
            lock.unlock();
        }

        assertThat(closer.join(LIMIT)).as("the replica has closed").isTrue();
    }

    /** It never stands by itself, and its readers take no lock, so that only writers are held up. */
    private RaftServer started(Path data) throws IOException {
        var server = voter.open(data, new BaseStateMachine(), ReplicaRacesTest::patient);
        server.start();
        return server;
    }

    private static void patient(RaftProperties properties) {
        var hour = TimeDuration.valueOf(1, TimeUnit.HOURS);
        RaftServerConfigKeys.Log.setReadLockEnabled(properties, false);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, hour);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, hour.multiply(2));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_MINUTE);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_MINUTE.multiply(2));
    }

    private static AppendEntriesReplyProto append(RaftServer server, AppendEntriesRequestProto request)
            throws Exception {
        return AppendEntriesReplyProto.parseFrom(new PeerRequests(server).behind(_ -> Optional.empty())
                .reply(RaftMethod.APPEND.grpc().path(), request.toByteArray()).toCompletableFuture()
                .get(LIMIT.toSeconds(), TimeUnit.SECONDS));
    }

    private static boolean isAnyThreadIn(String methodOfLog) {
        return Thread.getAllStackTraces().values().stream().flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().endsWith(".SegmentedRaftLog")
                        && frame.getMethodName().equals(methodOfLog));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(5)).until(condition);
    }
}
