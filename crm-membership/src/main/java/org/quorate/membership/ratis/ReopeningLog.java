package org.quorate.membership.ratis;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.membership.AgreedLog;
import org.quorate.membership.AgreedLog.PeerChange;
import org.quorate.membership.AgreedState;
import org.quorate.membership.Leadership;
import org.quorate.membership.Lineage;
import org.quorate.membership.LocalReplica;
import org.quorate.membership.LogPeer;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;

/** The agreed log of a daemon: one {@link RatisAgreedLog} after the other, over the same state. */
public final class ReopeningLog implements AgreedLog {

    private final LogSettings settings;
    private final AgreedState state;
    private final LogListener listener;
    /** Incomplete while the replica is closed. */
    private volatile CompletableFuture<RatisAgreedLog> opened = new CompletableFuture<>();
    private volatile RatisAgreedLog last;
    private boolean hasEnded;

    private ReopeningLog(LogSettings settings, AgreedState state, LogListener listener,
            RatisAgreedLog first) {
        this.settings = settings;
        this.state = state;
        this.listener = listener;
        last = first;
        opened.complete(first);
    }

    /** Starts this node's replica from its data folder. */
    public static ReopeningLog start(LogSettings settings, StoredLog stored, AgreedState state,
            LogListener listener) throws LogStartFailed {
        return new ReopeningLog(settings, state, listener,
                RatisAgreedLog.start(settings, stored, state, listener, Resumption.NONE));
    }

    /** The replica, unless it is closed. */
    public Optional<RatisAgreedLog> open() {
        var now = opened;
        return now.isDone() ? Optional.of(now.join()) : Optional.empty();
    }

    /** The nodes in any replica list that is in force, or was when the replica closed. */
    public SortedSet<NodeName> replicas() {
        return last.replicas();
    }

    /** See {@link LocalReplica#suspend}. */
    public synchronized Optional<LocalReplica.Closed> suspend() {
        if (hasEnded) {
            return Optional.empty();
        }
        opened = new CompletableFuture<>();
        try {
            if (!last.closeInTime()) {
                throw new IOException("its disk does not answer");
            }
            return Optional.of(new LocalReplica.Closed(last.replicas(),
                    LogFiles.in(settings.groupFolder(last.marker()))
                            .commandsAfter(last.reached().logIndex())));
        } catch (IOException | IllegalStateException e) {
            listener.failed("the log could not be closed and read: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** See {@link LocalReplica#resume}. */
    public synchronized void resume() {
        if (hasEnded) {
            return;
        }
        try {
            last = RatisAgreedLog.start(settings, StoredLog.check(settings), state, listener, last.reached());
            opened.complete(last);
            listener.leadershipMoved();
        } catch (LogStartFailed e) {
            listener.failed(String.valueOf(e.getMessage()));
        }
    }

    /**
     * See {@link LocalReplica#resumeAlone}.
     *
     * @param recorded gets the warrant once it is durable, before the replica opens
     */
    public synchronized void resumeAlone(Lineage lineage, byte[] command, Consumer<WarrantFile> recorded) {
        if (hasEnded) {
            return;
        }
        try {
            var warrant = new WarrantFile(StoredLog.check(settings).last(), lineage.epochs(),
                    new String(command, StandardCharsets.UTF_8));
            warrant.write(settings.dataFolder());
            recorded.accept(warrant);
            resume();
        } catch (IOException | LogStartFailed e) {
            listener.failed("going on alone cannot be recorded: " + e.getMessage());
        }
    }

    /** While the replica is closed, a submission waits for it within its limit. */
    @Override
    public CompletionStage<Submission> submit(byte[] command, Duration limit) {
        var now = opened;
        if (now.isDone()) {
            return now.join().submit(command, limit);
        }
        long until = System.nanoTime() + limit.toNanos();
        return now.copy().orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS)
                .thenCompose(log -> log.submit(command, Duration.ofNanos(until - System.nanoTime())))
                .exceptionally(_ -> new Submission.Refused("this node's replica is closed"));
    }

    @Override
    public Leadership leadership() {
        return open().map(RatisAgreedLog::leadership).orElseGet(Leadership.NoLeader::new);
    }

    @Override
    public long appliedIndex() {
        return last.appliedIndex();
    }

    @Override
    public SortedSet<LogPeer> peers() {
        return open().map(RatisAgreedLog::peers).orElseGet(TreeSet::new);
    }

    @Override
    public CompletionStage<PeerChange> changePeers(SortedSet<LogPeer> from, SortedSet<LogPeer> to,
            Duration limit) {
        return last.changePeers(from, to, limit);
    }

    @Override
    public synchronized void close() {
        hasEnded = true;
        open().ifPresent(RatisAgreedLog::close);
    }
}
