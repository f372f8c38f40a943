package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PeerRequestsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<String> passed = new CopyOnWriteArrayList<>();
    private final CompletableFuture<InstallSnapshotReplyProto> chunksEnd = new CompletableFuture<>();
    private final PeerRequests requests = new PeerRequests((RaftServer) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{RaftServer.class}, (_, method, _) -> {
                passed.add(method.getName());
                return method.getName().equals("installSnapshot")
                        ? chunksEnd.join()
                        : RequestVoteReplyProto.getDefaultInstance();
            }));

    @Test
    void aSecondTransferWaitsForTheFirstButOtherRequestsDoNot() throws InterruptedException {
        var first = Thread.ofPlatform().start(() -> send(RaftMethod.SNAPSHOT.grpc().path()));
        var second = Thread.ofPlatform().unstarted(() -> send(RaftMethod.SNAPSHOT.grpc().path()));
        try {
            await().atMost(LIMIT).until(() -> passed.size() == 1);
            second.start();
            await().atMost(LIMIT).until(() -> second.getState() == Thread.State.BLOCKED || passed.size() > 1);
            send(RaftMethod.VOTE.grpc().path());
            assertThat(passed).containsExactly("installSnapshot", "requestVote");
        } finally {
            chunksEnd.complete(InstallSnapshotReplyProto.getDefaultInstance());
        }
        assertThat(first.join(LIMIT) && second.join(LIMIT)).isTrue();
        assertThat(passed).containsExactly("installSnapshot", "requestVote", "installSnapshot");
    }

    @ParameterizedTest
    @EnumSource
    void noRequestPassesAClosedGate(RaftMethod method) {
        assertThatThrownBy(
                () -> requests.behind(_ -> Optional.of("refused")).reply(method.grpc().path(), new byte[0]))
                .hasMessage("refused");
        assertThat(passed).isEmpty();
    }

    @Test
    void noPeerAdministersAReplica() {
        assertThatThrownBy(() -> send("/ratis.grpc.AdminProtocolService/groupManagement"))
                .hasMessageContaining("does not offer");
        assertThat(passed).isEmpty();
    }

    private void send(String path) {
        try {
            var _ = requests.behind(_ -> Optional.empty()).reply(path, new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
