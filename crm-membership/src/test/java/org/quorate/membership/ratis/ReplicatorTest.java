package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.FreePorts;
import org.quorate.membership.KnownLinks;
import org.quorate.membership.NodeName;
import org.quorate.membership.RemoteCommandHandler;
import org.quorate.membership.Timings;
import org.quorate.membership.grpc.GrpcServer;
import org.quorate.membership.setup.VoterMarker;

/** A real leader, and a follower that votes for it and answers each batch as the test says. */
class ReplicatorTest {

    private static final NodeName LEADER = new NodeName("leader");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final RaftGroupId group = RaftGroupId.randomId();
    private final BlockingQueue<Batch> batches = new LinkedBlockingQueue<>();
    private final AtomicInteger heartbeats = new AtomicInteger();
    private GrpcServer follower;
    private RaftServer server;
    private RaftServer.Division leader;

    private record Batch(AppendEntriesRequestProto request, CompletableFuture<byte[]> reply) {

        void acknowledge(long index) {
            reply.complete(AppendEntriesReplyProto.newBuilder().setMatchIndex(index).build().toByteArray());
        }
    }

    @BeforeEach
    void elect(@TempDir Path data) throws IOException {
        var address = FreePorts.next();
        follower = GrpcServer.listen(address, Optional.empty(), _ -> this::reply);
        var settings = new LogSettings(LEADER,
                new TreeMap<>(Map.of(LEADER, FreePorts.next(), new NodeName("follower"), address)), data,
                Timings.DEFAULT);
        var marker = new VoterMarker(group.getUuid(), LEADER, 1, VoterMarker.Log.NEVER_STARTED);
        var endpoint = new PeerTransport.Endpoint(settings.listen(), KnownLinks.NONE,
                RemoteCommandHandler.NOBODY,
                Optional.empty(),
                _ -> _ -> Optional.empty());
        server = RaftServer.newBuilder().setServerId(RaftPeerId.valueOf(marker.peerId()))
                .setGroup(RaftPeers.atSetUp(settings, marker)).setProperties(RaftOptions.of(settings, LIMIT))
                .setParameters(endpoint.asParameters()).setStateMachine(new BaseStateMachine())
                .setOption(RaftStorage.StartupOption.FORMAT).build();
        server.start();
        leader = server.getDivision(group);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        follower.close();
    }

    @Test
    void aBatchIsRepeatedUntilItIsOnTheFollowersDisk() {
        var lost = nextBatch();
        lost.reply().completeExceptionally(new IOException("lost"));
        nextBatch().acknowledge(RaftLog.INVALID_LOG_INDEX);
        var third = nextBatch();
        assertThat(third.request().getEntriesList()).isEqualTo(lost.request().getEntriesList());
        assertThat(leader.getRaftLog().getLastCommittedIndex()).isNegative();
        third.acknowledge(0);
        await().atMost(LIMIT).until(leader.getInfo()::isLeaderReady);
    }

    @Test
    void heartbeatsGoBesideASlowBatchAndCommitNothing() {
        var slow = nextBatch();
        heartbeats.set(0);
        await().atMost(LIMIT).until(() -> heartbeats.get() >= 2);
        assertThat(batches).isEmpty();
        assertThat(leader.getRaftLog().getLastCommittedIndex()).isNegative();
        slow.acknowledge(0);
        await().atMost(LIMIT).until(leader.getInfo()::isLeaderReady);
    }

    @Test
    void theLeaderStepsDownIntoAHigherTerm() {
        nextBatch().reply()
                .complete(AppendEntriesReplyProto.newBuilder().setResult(AppendResult.NOT_LEADER).setTerm(100)
                        .build().toByteArray());
        await().atMost(LIMIT).until(() -> leader.getInfo().getCurrentTerm() >= 100);
        assertThat(leader.getRaftLog().getLastCommittedIndex()).isNegative();
    }

    private Batch nextBatch() {
        await().atMost(LIMIT).until(() -> !batches.isEmpty());
        return batches.remove();
    }

    private CompletableFuture<byte[]> reply(String path, byte[] request) throws IOException {
        if (path.equals(RaftMethod.VOTE.grpc().path())) {
            var self = RequestVoteRequestProto.parseFrom(request).getServerRequest().getReplyId();
            var vote = RequestVoteReplyProto.newBuilder();
            vote.getServerReplyBuilder().setSuccess(true).setReplyId(self);
            return CompletableFuture.completedFuture(vote.build().toByteArray());
        }
        var batch = new Batch(AppendEntriesRequestProto.parseFrom(request), new CompletableFuture<>());
        if (batch.request().getEntriesCount() == 0) {
            heartbeats.incrementAndGet();
            batch.acknowledge(0);
        } else {
            batches.add(batch);
        }
        return batch.reply();
    }
}
