package org.quorate.membership.ratis;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
import org.quorate.membership.keys.KeyEntry;
import org.quorate.membership.keys.KeyExchange;
import org.quorate.membership.keys.KeyLog;
import org.quorate.membership.keys.Keyring;
import org.quorate.membership.keys.NodeKeys;

/** The agreed log of a daemon: one {@link RatisAgreedLog} after the other, over the same state. */
public final class ReopeningLog implements AgreedLog {

    private static final Duration CHECKPOINT_LIMIT = Duration.ofSeconds(10);
    /** The pause before an entry is signed again, in which this node applies what it has missed. */
    private static final Executor A_MOMENT_LATER = CompletableFuture.delayedExecutor(50,
            TimeUnit.MILLISECONDS,
            Thread::startVirtualThread);

    private final LogSettings settings;
    private final SignedState state;
    private final LogListener listener;
    private final KeyExchange exchange;
    private final ReplicaOpenings replica;

    private ReopeningLog(LogSettings settings, AgreedState agreed, NodeKeys keys, LogListener listener) {
        this.settings = settings;
        this.listener = listener;
        var ofKeys = new KeyEntries();
        exchange = new KeyExchange(keys, ofKeys);
        state = new SignedState(agreed, keys, ofKeys);
        replica = new ReplicaOpenings(settings, state, listener);
    }

    /** Starts this node's replica from its data folder. */
    public static ReopeningLog start(LogSettings settings, StoredLog stored, AgreedState state, NodeKeys keys,
            LogListener listener) throws LogStartFailed {
        var log = new ReopeningLog(settings, state, keys, listener);
        try {
            log.replica.openFirst(stored);
        } catch (LogStartFailed e) {
            log.close();
            throw e;
        }
        return log;
    }

    public KeyExchange exchange() {
        return exchange;
    }

    /** The replica, unless it is closed. */
    public Optional<RatisAgreedLog> open() {
        var now = replica.opened();
        return now.isDone() ? Optional.of(now.join()) : Optional.empty();
    }

    /** The nodes in any replica list that is in force, or was when the replica closed. */
    public SortedSet<NodeName> replicas() {
        return replica.last().replicas();
    }

    /** See {@link RatisAgreedLog#stand}. */
    public void stand(NodeName silentLeader, long term) {
        replica.electionBegan();
        open().ifPresent(log -> log.stand(silentLeader, term));
    }

    /** Whether the replica only lacked a thread. It is then opened anew as soon as there is room. */
    public boolean recoversFrom(Throwable failure) {
        boolean isShortage = ThreadShortage.explains(failure);
        if (isShortage) {
            replica.brokeDown(new Breakdown.NoThread(ThreadShortage.WHY));
        }
        return isShortage;
    }

    /** See {@link LocalReplica#suspend}. */
    public Optional<LocalReplica.Closed> suspend() {
        return replica.suspend();
    }

    /** See {@link LocalReplica#resume}. */
    public void resume() {
        replica.resume();
    }

    /**
     * See {@link LocalReplica#resumeAlone}.
     *
     * @param recorded gets the warrant once it is durable, before the replica opens
     */
    public void resumeAlone(Lineage lineage, byte[] command, Consumer<WarrantFile> recorded) {
        replica.resumeAlone(lineage, command, recorded);
    }

    @Override
    public CompletionStage<Submission> submit(byte[] command, Duration limit) {
        return submit(new Envelope.Command(command), limit);
    }

    /** An entry that was passed over because the keys had changed is signed again, within the limit. */
    private CompletionStage<Submission> submit(Envelope content, Duration limit) {
        long until = System.nanoTime() + limit.toNanos();
        var entry = state.entry(content);
        if (entry.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new Submission.Refused("a restricted arbiter changes nothing; use a data node"));
        }
        return submitEntry(entry.get(), limit).thenCompose(submission -> {
            var flaw = submission instanceof Submission.Agreed(_, var reply)
                    ? SignedState.flawIn(reply)
                    : Optional.<Ledger.Flaw>empty();
            if (flaw.isEmpty() || flaw.get() == Ledger.Flaw.REPEATED) {
                return CompletableFuture.completedFuture(
                        flaw.isEmpty() ? submission : new Submission.Unknown("the log has the entry twice"));
            }
            return CompletableFuture.supplyAsync(() -> until - System.nanoTime(), A_MOMENT_LATER)
                    .thenCompose(left -> left > 0
                            ? submit(content, Duration.ofNanos(left))
                            : CompletableFuture.completedFuture(
                                    new Submission.Refused("this node has not caught up with the keys")));
        });
    }

    /** An entry that a replica gave back because it was closing goes to the next one, within the limit. */
    private CompletionStage<Submission> submitEntry(byte[] entry, Duration limit) {
        long until = System.nanoTime() + limit.toNanos();
        var opening = replica.opened();
        return submitWhenOpen(opening, entry, limit).thenCompose(submission -> {
            long left = until - System.nanoTime();
            boolean wasClosed = opening.isDone() && open().filter(opening.join()::equals).isEmpty();
            return submission instanceof Submission.Refused && wasClosed && left > 0
                    ? submitEntry(entry, Duration.ofNanos(left))
                    : CompletableFuture.completedFuture(submission);
        });
    }

    /** While the replica is closed, a submission waits for it within its limit. */
    private static CompletionStage<Submission> submitWhenOpen(CompletableFuture<RatisAgreedLog> opening,
            byte[] entry, Duration limit) {
        if (opening.isDone()) {
            return opening.join().submit(entry, limit);
        }
        long until = System.nanoTime() + limit.toNanos();
        return opening.copy().orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS)
                .thenCompose(log -> log.submit(entry, Duration.ofNanos(until - System.nanoTime())))
                .exceptionally(_ -> new Submission.Refused("this node's replica is closed"));
    }

    @Override
    public Leadership leadership() {
        return open().map(RatisAgreedLog::leadership).orElseGet(Leadership.NoLeader::new);
    }

    @Override
    public long appliedIndex() {
        return replica.last().appliedIndex();
    }

    @Override
    public SortedSet<LogPeer> peers() {
        return open().map(RatisAgreedLog::peers).orElseGet(TreeSet::new);
    }

    @Override
    public CompletionStage<PeerChange> changePeers(SortedSet<LogPeer> from, SortedSet<LogPeer> to,
            Duration limit) {
        return replica.last().changePeers(from, to, limit);
    }

    @Override
    public void close() {
        exchange.close();
        replica.close();
    }

    /** Connects the exchange of keys with the log, both ways. */
    private final class KeyEntries implements KeyLog, SignedState.Ears {

        @Override
        public CompletionStage<Submission> submit(KeyEntry entry, Duration limit) {
            return ReopeningLog.this.submit(new Envelope.OfKeys(entry), limit);
        }

        @Override
        public Optional<Keyring> agreed() {
            return state.keyring();
        }

        @Override
        public void reconnectAll() {
            open().ifPresent(log -> log.replicas().stream().filter(node -> !node.equals(settings.self()))
                    .forEach(log::reconnect));
        }

        @Override
        public void heard(KeyEntry entry) {
            exchange.heard(entry);
        }

        @Override
        public void restored() {
            exchange.changed();
        }

        @Override
        public void marked(Supplier<KeyEntry.Checkpoint> checkpoint) {
            if (leadership() instanceof Leadership.Leads) {
                Thread.ofVirtual().name("checkpoint").start(() -> submit(checkpoint.get(), CHECKPOINT_LIMIT));
            }
        }

        @Override
        public void notice(String text) {
            listener.notice(text);
        }

        @Override
        public void failed(String why) {
            listener.failed(why);
        }
    }
}
