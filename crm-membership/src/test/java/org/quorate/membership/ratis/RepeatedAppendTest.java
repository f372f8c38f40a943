package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.membership.FreePorts;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;

/** A leader repeats entries that a slow follower is still writing. */
class RepeatedAppendTest {

    private static final long TERM = 1;
    private static final int ROUNDS = 10;

    private final HostPort address = FreePorts.next();
    private final RaftPeer follower = peer("follower", address);
    private final RaftPeer leader = peer("leader", FreePorts.next());
    private final RaftGroup group = RaftGroup.valueOf(RaftGroupId.randomId(), follower, leader);

    /** @param newer how many entries the repetition adds */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFollowerAcknowledgesOnlyWhatIsOnItsDisk(int newer, @TempDir Path data) throws Exception {
        var channel = NettyChannelBuilder.forAddress(address.host(), address.port()).usePlaintext().build();
        try (var server = follower(data)) {
            server.start();
            var log = server.getDivision(group.getGroupId()).getRaftLog();
            for (long first = 0; first < ROUNDS; first += 1 + newer) {
                var once = server.appendEntriesAsync(append(first, first));
                var again = send(channel, append(first, first + newer)).get(30, TimeUnit.SECONDS);

                assertThat(again.getResult()).isEqualTo(AppendResult.SUCCESS);
                assertThat(again.getMatchIndex()).isLessThanOrEqualTo(log.getFlushIndex());
                assertThat(log.getNextIndex()).isEqualTo(first + newer + 1);
                assertThat(once.get(30, TimeUnit.SECONDS).getMatchIndex()).isEqualTo(first);
            }
        } finally {
            channel.shutdownNow();
        }
    }

    private static CompletableFuture<AppendEntriesReplyProto> send(Channel channel,
            AppendEntriesRequestProto request) {
        var reply = new CompletableFuture<AppendEntriesReplyProto>();
        var stream = RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(new StreamObserver<>() {

            @Override
            public void onNext(AppendEntriesReplyProto value) {
                reply.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                reply.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        });
        stream.onNext(request);
        return reply;
    }

    private RaftServer follower(Path data) throws IOException {
        var self = new NodeName("follower");
        var settings = new LogSettings(self, new TreeMap<>(Map.of(self, address)), data,
                Timings.DEFAULT);
        var parameters = new PeerTransport.Endpoint(settings.listen(), Optional.empty(),
                _ -> _ -> Optional.empty()).asParameters();
        return RaftServer.newBuilder().setServerId(follower.getId()).setGroup(group)
                .setProperties(RaftOptions.of(settings, Duration.ofSeconds(1))).setParameters(parameters)
                .setStateMachine(new SlowDisk()).setOption(RaftStorage.StartupOption.FORMAT).build();
    }

    /** Ratis waits for this before it counts an entry as written. */
    private static final class SlowDisk extends BaseStateMachine {

        @Override
        public CompletableFuture<Void> flush(long index) {
            return CompletableFuture.runAsync(() -> {},
                    CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS));
        }
    }

    private static RaftPeer peer(String id, HostPort address) {
        return RaftPeer.newBuilder().setId(id).setAddress(address.host() + ":" + address.port()).build();
    }

    private AppendEntriesRequestProto append(long first, long last) {
        var request = AppendEntriesRequestProto.newBuilder().setLeaderTerm(TERM).setLeaderCommit(-1)
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(leader.getId().toByteString())
                        .setReplyId(follower.getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group.getGroupId())));
        if (first > 0) {
            request.setPreviousLog(TermIndexProto.newBuilder().setTerm(TERM).setIndex(first - 1));
        }
        LongStream.rangeClosed(first, last).forEach(index -> request.addEntries(LogEntryProto.newBuilder()
                .setTerm(TERM).setIndex(index).setMetadataEntry(MetadataProto.getDefaultInstance())));
        return request.build();
    }
}
