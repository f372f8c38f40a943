package org.quorate.membership.assembly;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.BootClock;
import org.quorate.membership.Lineage;
import org.quorate.membership.LocalReplica;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.membership.heartbeat.Kinships;
import org.quorate.membership.heartbeat.ReplicaProgress;
import org.quorate.membership.heartbeat.SoleVoter;
import org.quorate.membership.ratis.ReopeningLog;
import org.quorate.membership.ratis.WarrantFile;

/**
 * Knows the epoch of this node's log, and continues the log alone. The lineage is that of the state, or that
 * of the warrant while the state lacks its command.
 */
final class Epochs implements LocalReplica {

    /** How long a sole voter listens for a rival at its start. A handshake takes three heartbeats. */
    private static final Duration LISTENING = Duration.ofSeconds(1);
    private static final Duration LISTENING_POLL = Duration.ofMillis(10);
    /** How long a rival counts after it was last heard. It sends at least every 12 s. */
    private static final Duration RIVAL_MEMORY = Duration.ofSeconds(30);

    private final NodeName self;
    private final BootClock clock;
    private final ReplicaProgress progress;
    private final long startedAt;
    private final Kinships kinships = new Kinships(this::lineage, this::alone);
    private final AtomicReference<Standings> standings;
    private volatile Optional<WarrantFile> warrant;
    private volatile @Nullable ReopeningLog log;
    /** The first applied index that was seen at or after the command of the newest warrant. */
    private volatile long epochBegunBy = -1;

    Epochs(NodeName self, BootClock clock, Standings atSetUp, Optional<WarrantFile> warrant,
            ReplicaProgress progress) {
        this.self = self;
        this.progress = progress;
        this.clock = clock;
        this.warrant = warrant;
        startedAt = clock.nanos();
        standings = new AtomicReference<>(atSetUp);
    }

    void connect(ReopeningLog started) {
        log = started;
        if (kinships.isAlone()) {
            progress.recallEvidence();
        }
    }

    Kinships kinships() {
        return kinships;
    }

    void follow(Standings newer) {
        standings.updateAndGet(known -> newer.appliedIndex() < known.appliedIndex() ? known : newer);
        if (warrant.filter(own -> own.isPendingAt(epochBegunBy) && !own.isPendingAt(newer.appliedIndex()))
                .isPresent()) {
            epochBegunBy = newer.appliedIndex();
        }
    }

    Lineage lineage() {
        var known = standings.get();
        var own = warrant;
        return own.isPresent() && own.get().isPendingAt(known.appliedIndex())
                ? new Lineage(own.get().epochs(), known.lineage().expelled())
                : known.lineage();
    }

    /** Present while this node is the only replica of an epoch that it has begun. */
    private Optional<SoleVoter> alone() {
        long begunBy = epochBegunBy;
        var known = standings.get();
        return warrant.filter(own -> own.epochs().getFirst() == lineage().epoch())
                .filter(own -> own.isPendingAt(begunBy) || known.voters().size() == 1)
                .filter(_ -> log != null && replicas().equals(Set.of(self)))
                .map(own -> own.isPendingAt(begunBy)
                        ? SoleVoter.STARTING
                        : new SoleVoter(begunBy, known.votersVersion()));
    }

    /** Whether the state lacks the command of a warrant. Until then the voter list is out of date. */
    boolean isWarrantPending() {
        return warrant.filter(own -> own.isPendingAt(standings.get().appliedIndex())).isPresent();
    }

    boolean isEstranged(NodeName node, int number) {
        return lineage().isExpelled(node, number) || rivals().contains(node);
    }

    /** The evidence that this node's log is stale. */
    Optional<String> staleReason() {
        return progress.staleReason();
    }

    /** The rival that a voter finds when it starts alone, before it claims anything. */
    Optional<NodeName> listenForRival() {
        while (kinships.isAlone() && rivals().isEmpty() && kin().isEmpty() && staleReason().isEmpty()
                && clock.nanos() - startedAt < LISTENING.toNanos()) {
            LockSupport.parkNanos(LISTENING_POLL.toNanos());
        }
        return rivals().stream().findFirst().filter(_ -> staleReason().isEmpty());
    }

    @Override
    public SortedSet<NodeName> replicas() {
        return log().replicas();
    }

    @Override
    public SortedSet<NodeName> kin() {
        return kinships.kin(clock.nanos() - standings.get().timings().failureDetection().toNanos());
    }

    @Override
    public SortedSet<NodeName> rivals() {
        return kinships.rivals(clock.nanos() - RIVAL_MEMORY.toNanos());
    }

    @Override
    public Optional<Closed> suspend() {
        return log().suspend();
    }

    @Override
    public void resume() {
        log().resume();
    }

    @Override
    public void resumeAlone(Lineage lineage, byte[] command) {
        log().resumeAlone(lineage, command, recorded -> warrant = Optional.of(recorded));
    }

    private ReopeningLog log() {
        return Objects.requireNonNull(log, "the log has not started");
    }
}
