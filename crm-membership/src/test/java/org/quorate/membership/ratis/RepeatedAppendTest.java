package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader repeats entries that a slow follower is still writing. */
class RepeatedAppendTest {

    private static final long TERM = 1;
    private static final int ROUNDS = 10;

    private final LoneFollower voter = new LoneFollower();

    /** @param newer how many entries the repetition adds */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFollowerAcknowledgesOnlyWhatIsOnItsDisk(int newer, @TempDir Path data) throws Exception {
        var channel = NettyChannelBuilder.forAddress(voter.address.host(), voter.address.port())
                .usePlaintext().build();
        try (var server = voter.open(data, new LoneFollower.SlowDisk())) {
            server.start();
            var log = voter.logOf(server);
            for (long first = 0; first < ROUNDS; first += 1 + newer) {
                var once = server.appendEntriesAsync(voter.append(TERM, first, first));
                var again = send(channel, voter.append(TERM, first, first + newer)).get(30, TimeUnit.SECONDS);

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
}
