package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader sends its snapshot to a voter that returns with a log of its own. */
class SnapshotOverEntriesTest {

    private static final long INDEX = 5;

    private final LoneFollower voter = new LoneFollower();
    private final EmptyState machine = new EmptyState();
    private RaftServer server;

    private static final class EmptyState extends BaseStateMachine {

        private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();
        private volatile CompletableFuture<Void> written = CompletableFuture.allOf();
        private Path peersFile = Path.of("");
        private volatile byte[] peersBeforeTheSnapshot = {};

        @Override
        public void initialize(RaftServer raft, RaftGroupId group, RaftStorage storage) throws IOException {
            super.initialize(raft, group, storage);
            snapshots.init(storage);
            peersFile = storage.getStorageDir().getCurrentDir().toPath().resolve("raft-meta.conf");
        }

        /** Ratis calls this just before it renames the received snapshot. */
        @Override
        public void pause() {
            try {
                peersBeforeTheSnapshot = Files.exists(peersFile)
                        ? Files.readAllBytes(peersFile)
                        : new byte[0];
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public StateMachineStorage getStateMachineStorage() {
            return snapshots;
        }

        @Override
        public LifeCycle.State getLifeCycleState() {
            return LifeCycle.State.PAUSED;
        }

        @Override
        public void reinitialize() {
            setLastAppliedTermIndex(snapshots.loadLatestSnapshot().getTermIndex());
        }

        @Override
        public CompletableFuture<Void> flush(long index) {
            return written;
        }
    }

    @BeforeEach
    void open(@TempDir Path data) throws IOException {
        server = voter.open(data, machine);
        server.start();
    }

    @AfterEach
    void close() throws IOException {
        machine.written.cancel(false);
        server.close();
    }

    /** The voter's entries are of term 1, so a snapshot of term 2 contradicts them. */
    @ParameterizedTest
    @CsvSource({"1, 3", "1, 5", "1, 6", "2, 3", "2, 5", "2, 6"})
    void theLogGoesOnAndKeepsNoEntryThatTheSnapshotContradicts(long term, long last) throws Exception {
        append(1, 0, last);

        assertThat(install(term).getServerReply().getSuccess()).isTrue();

        assertThat(append(term, INDEX + 1, INDEX + 3)).isEqualTo(INDEX + 3);
        assertThat(voter.logOf(server).getTermIndex(INDEX)).isIn(null, TermIndex.valueOf(term, INDEX));
    }

    /** A crash between the two would leave a voter that counts its majority among the former peers. */
    @Test
    void thePeersOfASnapshotAreStoredBeforeItIs() throws Exception {
        append(1, 0, 3);

        install(1);

        assertThat(LogEntryProto.parseFrom(machine.peersBeforeTheSnapshot)).isEqualTo(voter.peers(1, INDEX));
    }

    @Test
    void aSnapshotIsRefusedWhileEntriesAreBeingWritten() throws Exception {
        machine.written = new CompletableFuture<>();
        var _ = server.appendEntriesAsync(voter.append(1, 0, 3));
        await().until(() -> voter.logOf(server).getNextIndex() == 4);

        assertThatThrownBy(() -> install(1)).hasMessageContaining("still writing");
    }

    private long append(long term, long first, long last) throws Exception {
        return server.appendEntriesAsync(voter.append(term, first, last)).get(10, TimeUnit.SECONDS)
                .getMatchIndex();
    }

    private InstallSnapshotReplyProto install(long term) throws Exception {
        var state = new byte[]{1};
        var file = FileChunkProto.newBuilder().setFilename("sm/snapshot." + term + "_" + INDEX).setDone(true)
                .setData(ByteString.copyFrom(state))
                .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(state)));
        var request = InstallSnapshotRequestProto.newBuilder().setServerRequest(voter.fromLeader())
                .setLeaderTerm(term).setLastRaftConfigurationLogEntryProto(voter.peers(term, INDEX))
                .setSnapshotChunk(SnapshotChunkProto.newBuilder().setRequestId("1").setDone(true)
                        .setTermIndex(TermIndex.valueOf(term, INDEX).toProto()).addFileChunks(file));
        return InstallSnapshotReplyProto.parseFrom(new PeerRequests(server).behind(_ -> Optional.empty())
                .reply(RaftMethod.SNAPSHOT.grpc().path(), request.build().toByteArray()).toCompletableFuture()
                .get());
    }
}
