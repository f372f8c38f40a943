package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower gets entries for places in its log that it has filled, or is still writing. */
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
                var again = PlayedLeader.send(channel, voter.append(TERM, first, first + newer)).get(30,
                        TimeUnit.SECONDS);

                assertThat(again.getResult()).isEqualTo(AppendResult.SUCCESS);
                assertThat(again.getMatchIndex()).isLessThanOrEqualTo(log.getFlushIndex());
                assertThat(log.getNextIndex()).isEqualTo(first + newer + 1);
                assertThat(once.get(30, TimeUnit.SECONDS).getMatchIndex()).isEqualTo(first);
            }
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aNewLeaderReplacesTheFirstEntryOfADeposedOne(@TempDir Path data) throws Exception {
        try (var server = voter.open(data, new BaseStateMachine())) {
            server.start();
            var requests = new PeerRequests(server).behind(_ -> Optional.empty());
            var heartbeat = voter.append(TERM + 1, 0, -1).toBuilder().setLeaderCommit(0).build();

            for (var request : List.of(voter.append(TERM, 0, 0), heartbeat, voter.append(TERM + 1, 0, 0))) {
                requests.reply(RaftMethod.APPEND.grpc().path(), request.toByteArray()).toCompletableFuture()
                        .get(30, TimeUnit.SECONDS);
            }

            assertThat(voter.logOf(server).getTermIndex(0).getTerm()).isEqualTo(TERM + 1);
        }
    }
}
