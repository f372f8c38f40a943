package org.quorate.membership.assembly;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.BootClock;
import org.quorate.membership.KnownLinks;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.RemoteCommandHandler;
import org.quorate.membership.Timings;
import org.quorate.membership.heartbeat.Heartbeats;
import org.quorate.membership.heartbeat.LogControl;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.lease.LogEnd;
import org.quorate.membership.ratis.LogListener;
import org.quorate.membership.ratis.RatisAgreedLog;
import org.quorate.membership.ratis.ReopeningLog;

/**
 * Connects the log and the heartbeats, which depend on each other. Events that arrive before both exist are
 * buffered until they are connected. Only the newest event of each kind is kept.
 */
final class Bridge implements LogListener, LogControl {

    private final Timings timings;
    private final BootClock clock;
    private final AtomicReference<HeartbeatEvent.@Nullable LogApplied> applied = new AtomicReference<>();
    private final AtomicReference<HeartbeatEvent.@Nullable TokenAgreed> token = new AtomicReference<>();
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private final Epochs epochs;
    private volatile @Nullable ReopeningLog log;
    private volatile @Nullable Heartbeats heartbeats;
    private volatile @Nullable Heartbeats memory;
    private volatile RemoteCommandHandler remoteCommands = RemoteCommandHandler.NOBODY;
    private volatile boolean closing;

    Bridge(Timings timings, BootClock clock, Epochs epochs) {
        this.epochs = epochs;
        this.timings = timings;
        this.clock = clock;
    }

    void connect(ReopeningLog startedLog, Heartbeats startedHeartbeats) {
        log = startedLog;
        heartbeats = startedHeartbeats;
        handOver(startedHeartbeats);
        startedHeartbeats.wakeUp();
    }

    /**
     * Connects the heartbeats. Call this before the log starts: the log needs the replicas' reported progress
     * to answer vote requests.
     */
    void connectHeartbeats(Heartbeats startedHeartbeats) {
        memory = startedHeartbeats;
    }

    void close() {
        closing = true;
    }

    private synchronized void handOver(Heartbeats to) {
        var newest = applied.getAndSet(null);
        if (newest != null) {
            to.post(newest);
        }
        var proof = token.getAndSet(null);
        if (proof != null) {
            to.post(proof);
        }
        var why = failure.getAndSet(null);
        if (why != null) {
            to.tellLater(new MembershipEvent.LogFailed(why));
        }
    }

    private void handOver() {
        var to = heartbeats;
        if (to != null) {
            handOver(to);
        }
    }

    @Override
    public void applied(long commandIndex, long logIndex) {
        applied.set(new HeartbeatEvent.LogApplied(commandIndex, logIndex));
        handOver();
    }

    @Override
    public void tokenAgreed(long index) {
        token.set(new HeartbeatEvent.TokenAgreed(index));
        handOver();
    }

    @Override
    public void failed(String why) {
        if (!closing) {
            failure.set(why);
            handOver();
        }
    }

    @Override
    public void unwritable(Optional<String> why) {
        var known = memory;
        if (known != null) {
            known.logFault(why);
        }
    }

    @Override
    public void notice(String text) {
        var known = memory;
        if (known != null) {
            known.tellLater(new MembershipEvent.Notice(text));
        }
    }

    @Override
    public void leadershipMoved() {
        var to = heartbeats;
        if (to != null) {
            to.wakeUp();
        }
    }

    @Override
    public boolean isLogConfirmed() {
        var known = memory;
        return known != null && known.isLogConfirmed();
    }

    @Override
    public long remembered(NodeName node, int number) {
        var known = memory;
        return known == null ? -1 : known.remembered(node, number);
    }

    @Override
    public boolean isClaimedTwice(NodeName node) {
        var known = memory;
        return known != null && known.isClaimedTwice(node);
    }

    @Override
    public boolean isEstranged(NodeName node, int number) {
        return epochs.isEstranged(node, number);
    }

    @Override
    public boolean hasContact() {
        var known = heartbeats;
        return known != null && clock.nanos() < known.state().contactUntil(timings);
    }

    @Override
    public KnownLinks links() {
        var known = memory;
        return known == null ? KnownLinks.NONE : known.links();
    }

    void handleRemoteCommandsWith(RemoteCommandHandler handler) {
        remoteCommands = handler;
    }

    @Override
    public CompletionStage<byte[]> take(byte[] command) {
        return remoteCommands.take(command);
    }

    private Optional<RatisAgreedLog> open() {
        var known = log;
        return known == null || closing ? Optional.empty() : known.open();
    }

    @Override
    public Leadership leadership() {
        return open().map(RatisAgreedLog::leadership).orElseGet(Leadership.NoLeader::new);
    }

    @Override
    public LogEnd logEnd() {
        return open().map(RatisAgreedLog::logEnd).orElse(LogEnd.EMPTY);
    }

    @Override
    public void stand(NodeName silentLeader, long term) {
        var known = log;
        if (known != null && !closing) {
            known.stand(silentLeader, term);
        }
    }

    @Override
    public void handOver(NodeName to) {
        open().ifPresent(known -> known.handOver(to));
    }

    @Override
    public void resign(String why) {
        if (!epochs.isWarrantPending()) {
            open().ifPresent(known -> known.resign(why));
        }
    }

    @Override
    public void reconnect(NodeName node) {
        open().ifPresent(known -> known.reconnect(node));
    }
}
