package org.quorate.membership.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * Passes log entries to the {@link SignedState}. Ratis calls apply and takeSnapshot on one thread, and the
 * other methods on other threads.
 */
final class RatisStateMachine extends BaseStateMachine {

    private final SignedState state;
    private final LogListener listener;
    private final Life life;
    private final Snapshots storage = new Snapshots();
    private final Object reload = new Object();
    private volatile PeersFile peersFile = new PeersFile(Path.of(""));
    /** This node's own calls that reached the log. They may be in it even if they fail. */
    private final Set<Long> started = ConcurrentHashMap.newKeySet();
    private volatile long commandIndex;
    private volatile long logIndex;
    private volatile boolean isCloseExpected;
    private final AtomicBoolean isReported = new AtomicBoolean();
    private volatile BooleanSupplier isStillPeer = () -> true;

    /** The values that belong to this opening of the replica.
     *
     * @param client the id under which this node submits
     * @param token identifies this life's entry in the log
     * @param broken is told at most once, and must not block
     */
    record Life(ClientId client, long token, AppliedMark mark, Resumption from,
            Optional<WarrantFile> warrant, Consumer<Breakdown> broken) {}

    RatisStateMachine(SignedState state, LogListener listener, Life life) {
        this.state = state;
        this.listener = listener;
        this.life = life;
        commandIndex = life.from().commandIndex();
        logIndex = life.from().logIndex();
    }

    /** How far the state has come. */
    Resumption reached() {
        return new Resumption(commandIndex, logIndex);
    }

    /** The warrant whose command the state still lacks. */
    Optional<WarrantFile> pendingWarrant() {
        return life.warrant().filter(warrant -> warrant.isPendingAt(commandIndex));
    }

    private void tellApplied(long index) {
        logIndex = Math.max(logIndex, index);
        life.mark().raise(index);
        listener.applied(commandIndex, index);
    }

    /** Starts the life cycle. Without that a lagging peer can never install a snapshot. */
    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        getLifeCycle().startAndTransition(() -> {
            super.initialize(server, group, raftStorage);
            storage.init(raftStorage);
            peersFile = new PeersFile(raftStorage.getStorageDir().getCurrentDir().toPath());
            restore();
        }, IOException.class);
    }

    /**
     * Called before a received snapshot replaces the state. It must be checked, and synced to disk, before it
     * is renamed. This waits while the previous snapshot is still being read. Otherwise Ratis would treat the
     * two as one, and apply the entries after the second to the state of the first.
     */
    @Override
    public void pause() {
        synchronized (reload) {
            try {
                storage.keepReceived(state::accepts);
                storage.syncReceived();
            } catch (IOException e) {
                listener.notice("a snapshot from the leader is refused: " + e.getMessage());
                throw new UncheckedIOException("the snapshot received cannot be kept", e);
            }
            if (getLifeCycleState() == LifeCycle.State.RUNNING) {
                getLifeCycle().transition(LifeCycle.State.PAUSING);
                getLifeCycle().transition(LifeCycle.State.PAUSED);
            }
        }
    }

    @Override
    public void reinitialize() throws IOException {
        synchronized (reload) {
            storage.replaced();
            restore();
            if (getLifeCycleState() == LifeCycle.State.PAUSED) {
                getLifeCycle().transition(LifeCycle.State.STARTING);
                getLifeCycle().transition(LifeCycle.State.RUNNING);
            }
        }
    }

    private void restore() throws IOException {
        var snapshot = storage.loadLatestSnapshot();
        if (snapshot == null) {
            return;
        }
        var file = snapshot.getFile().getPath();
        MD5FileUtil.verifySavedMD5(file.toFile(), MD5FileUtil.computeMd5ForFile(file.toFile()));
        var last = SimpleStateMachineStorage.getTermIndexFromSnapshotFile(file.toFile());
        setLastAppliedTermIndex(last);
        if (last.getIndex() > life.from().logIndex()) {
            commandIndex = state.restore(last.getIndex(), file);
        }
        tellApplied(last.getIndex());
    }

    /**
     * A leader without contact with a majority accepts no entries, so that Ratis eventually steps down. One
     * that goes on alone accepts none before its warrant: the peer's join would give it the right to shoot.
     */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        var transaction = super.startTransaction(request);
        var warrant = pendingWarrant();
        if (warrant.isPresent()
                ? !Arrays.equals(warrant.get().entry(), request.getMessage().getContent().toByteArray())
                : !listener.hasContact()) {
            transaction.setException(new IOException("this leader has no contact to a majority of voters"));
            return transaction;
        }
        if (request.getClientId().equals(life.client())) {
            started.add(request.getCallId());
        }
        return transaction;
    }

    /** Whether a local call reached the log. Forgets the call. */
    boolean wasStarted(long callId) {
        return started.remove(callId);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        var entry = transaction.getLogEntry();
        var reply = entry.getIndex() <= life.from().logIndex()
                ? Message.EMPTY
                : apply(TermIndex.valueOf(entry), entry.getStateMachineLogEntry().getLogData().toByteArray());
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        tellApplied(entry.getIndex());
        return CompletableFuture.completedFuture(reply);
    }

    private Message apply(TermIndex at, byte[] bytes) {
        var applied = state.apply(at, bytes);
        applied.content().ifPresent(content -> {
            if (content instanceof Envelope.Command) {
                commandIndex = at.getIndex();
            } else if (content.equals(new Envelope.LifeToken(life.token()))) {
                listener.tokenAgreed(at.getIndex());
            }
        });
        return Message.valueOf(ByteString.copyFrom(applied.reply()));
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        peersFile.expectContent(LogEntryProto.newBuilder().setTerm(term).setIndex(index)
                .setConfigurationEntry(configuration).build());
    }

    /** Called for entries that are not commands: configurations and metadata. */
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        tellApplied(index);
    }

    @Override
    public long takeSnapshot() throws IOException {
        var last = snapshotPoint();
        return last == null ? -1 : storage.take(last, state::snapshot);
    }

    /** Called on the applying thread when the entries have stopped coming. */
    void rest(long firstInLog) throws IOException {
        var last = snapshotPoint();
        if (last != null && getLifeCycleState() == LifeCycle.State.RUNNING && !isCloseExpected) {
            storage.takeAtRest(last, firstInLog, state::snapshot);
        }
    }

    private @Nullable TermIndex snapshotPoint() throws IOException {
        peersFile.repairIfDamaged();
        var last = getLastAppliedTermIndex();
        return last == null || last.getIndex() < Math.max(0, life.from().logIndex()) ? null : last;
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId newLeader) {
        listener.leadershipMoved();
    }

    @Override
    public void notifyLeaderReady() {
        listener.leadershipMoved();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        listener.leadershipMoved();
    }

    @Override
    public void notifyLogFailed(@Nullable Throwable cause, @Nullable LogEntryProto entry) {
        report(new Breakdown.WriteFailed(
                cause == null ? "no reason given" : String.valueOf(cause.getMessage())));
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean all) {
        reportClosed(role.getRole());
    }

    /**
     * Reports that the log closed unexpectedly. A voter that was removed while it was away finds out when it
     * stands for election: the others do not know it, and Ratis shuts it down silently.
     */
    void reportClosed(RaftPeerRole last) {
        if (!isStillPeer.getAsBoolean()) {
            report(new Breakdown.NotAddedYet("this node's replica waits until the leader adds it"));
            return;
        }
        report(new Breakdown.ClosedItself(last != RaftPeerRole.CANDIDATE
                ? "the log has closed itself"
                : "this voter was removed from the cluster, and its data folder can no longer be used; to "
                        + "add it again, type 'crm cluster add NODE LOG-ADDRESS HEARTBEAT-ADDRESS...' on a "
                        + "running node"));
    }

    private void report(Breakdown breakdown) {
        if (!isCloseExpected && !isReported.getAndSet(true)) {
            life.broken().accept(breakdown);
        }
    }

    /** Sets the check for whether this server is still a peer. It tells why the log has closed. */
    void setPeerCheck(BooleanSupplier stillPeer) {
        isStillPeer = stillPeer;
    }

    void expectClose() {
        isCloseExpected = true;
    }

    boolean isClosing() {
        return isCloseExpected;
    }

    @Override
    public void close() throws IOException {
        getLifeCycle().checkStateAndClose(() -> {});
        storage.abandon();
        life.mark().close();
        super.close();
    }
}
