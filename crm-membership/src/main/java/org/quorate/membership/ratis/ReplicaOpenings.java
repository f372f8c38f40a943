package org.quorate.membership.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.Leadership;
import org.quorate.membership.Lineage;
import org.quorate.membership.LocalReplica;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.priority.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes and opens this node's replica: while a pair decides to go on alone, and while the disk cannot be
 * written or no thread started. To the rest of the daemon that is a log which stands still. Thread-safe.
 */
final class ReplicaOpenings {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaOpenings.class);
    /** The pause between two tries of a disk that has failed. They go on for as long as the daemon runs. */
    private static final Duration TRY_AGAIN = Duration.ofSeconds(2);

    private final LogSettings settings;
    private final SignedState state;
    private final LogListener listener;
    private final LogDisk disk;
    private final AtomicBoolean isTestingDisk = new AtomicBoolean();
    /** Incomplete while the replica is closed. */
    private volatile CompletableFuture<RatisAgreedLog> opened = new CompletableFuture<>();
    private volatile @Nullable RatisAgreedLog last;
    private volatile boolean hasEnded;
    /** Held while the replica is being closed or opened. It guards the fields below. */
    private final Lock turn = new ReentrantLock();
    private boolean isSuspended;
    private Optional<String> fault = Optional.empty();

    ReplicaOpenings(LogSettings settings, SignedState state, LogListener listener) {
        this.settings = settings;
        this.state = state;
        this.listener = listener;
        disk = new LogDisk(settings.dataFolder());
    }

    /** The replica applies entries before this returns. Whoever hears of them finds it closed until then. */
    void openFirst(StoredLog stored) throws LogStartFailed {
        turn.lock();
        try {
            last = RatisAgreedLog.start(settings, stored, state, listener,
                    new RatisAgreedLog.Opening(Resumption.NONE, this::brokeDown));
            opened.complete(last());
        } finally {
            turn.unlock();
        }
    }

    /** The replica, as soon as it is open. */
    CompletableFuture<RatisAgreedLog> opened() {
        return opened;
    }

    /** The newest replica, which may be closed. There is none before {@link #openFirst} has returned. */
    RatisAgreedLog last() {
        return Objects.requireNonNull(last);
    }

    Optional<LocalReplica.Closed> suspend() {
        var commands = new TreeMap<Long, byte[]>();
        inTurn(() -> {
            isSuspended = true;
            withdraw();
            try {
                awaitClosedAndWritable();
                commands.putAll(forecast().commands());
            } catch (IOException | IllegalStateException e) {
                noteFault(String.valueOf(e.getMessage()));
            }
        });
        return hasEnded
                ? Optional.empty()
                : Optional.of(new LocalReplica.Closed(last().replicas(), commands));
    }

    private SignedState.Forecast forecast() throws IOException {
        return state.forecast(
                LogFiles.in(settings.groupFolder(last().marker())).entriesAfter(last().reached().logIndex()));
    }

    void resume() {
        inTurn(() -> {
            isSuspended = false;
            reopen();
        });
    }

    void resumeAlone(Lineage lineage, byte[] command, Consumer<WarrantFile> recorded) {
        var isRecorded = new AtomicBoolean();
        while (!hasEnded) {
            inTurn(() -> {
                try {
                    var warrant = WarrantFile.of(checked().last(), lineage.epochs(),
                            forecast().signing().apply(command));
                    warrant.write(settings.dataFolder());
                    recorded.accept(warrant);
                    isRecorded.set(true);
                } catch (IOException | LogStartFailed e) {
                    noteFault("going on alone cannot be recorded: " + e.getMessage());
                }
            });
            if (isRecorded.get()) {
                resume();
                return;
            }
            LockSupport.parkNanos(TRY_AGAIN.toNanos());
        }
    }

    /**
     * Tests the disk if the election brings no leader. Ratis only logs that it could not store a vote, and
     * stays a candidate that never asks again, even when the disk has recovered.
     */
    void electionBegan() {
        if (isTestingDisk.compareAndSet(false, true)) {
            after(TRY_AGAIN, () -> {
                if (!hasEnded && opened.isDone() && last().leadership() instanceof Leadership.NoLeader) {
                    disk.writeFault().or(this::unstoredTerm).map(Breakdown.WriteFailed::new)
                            .ifPresent(this::brokeDown);
                }
                isTestingDisk.set(false);
            });
        }
    }

    private Optional<String> unstoredTerm() {
        long term = last().writtenTerm();
        return TermFile.hasReached(termFile(), term)
                ? Optional.empty()
                : Optional.of("term " + term + " could not be stored in " + termFile());
    }

    private Path termFile() {
        return settings.groupFolder(last().marker()).resolve("current").resolve(TermFile.NAME);
    }

    /** Ratis gives no reason when it closes a replica, so the machine is asked whether it was the cause. */
    void brokeDown(Breakdown breakdown) {
        inTurnAfter(Duration.ZERO, () -> {
            var ofThreads = ThreadShortage.now();
            var obstacle = disk.obstacle().or(() -> ofThreads);
            if (breakdown instanceof Breakdown.ClosedItself && obstacle.isEmpty()) {
                listener.failed(breakdown.why());
            } else if (opened.isDone()) {
                withdraw();
                if (breakdown instanceof Breakdown.NotAddedYet && obstacle.isEmpty()) {
                    listener.notice(breakdown.why());
                } else {
                    noteFault(obstacle.orElse(breakdown.why()));
                }
                if (ofThreads.isEmpty()) {
                    last().close();
                }
                inTurnAfter(TRY_AGAIN, this::reopen);
            }
        });
    }

    /** From now on submissions wait for the next replica. */
    private void withdraw() {
        if (opened.isDone()) {
            opened = new CompletableFuture<>();
        }
    }

    private void reopen() {
        if (isSuspended || opened.isDone()) {
            return;
        }
        try {
            awaitClosedAndWritable();
            last = RatisAgreedLog.start(settings, checked(), state, listener,
                    new RatisAgreedLog.Opening(last().reached(), this::brokeDown));
        } catch (IOException | LogStartFailed e) {
            noteFault(String.valueOf(e.getMessage()));
            inTurnAfter(TRY_AGAIN, this::reopen);
            return;
        }
        fault.ifPresent(_ -> LOG.info("the log can be written again"));
        fault = Optional.empty();
        listener.unwritable(fault);
        opened.complete(last());
        listener.leadershipMoved();
    }

    private void awaitClosedAndWritable() throws IOException {
        var why = ThreadShortage.now().or(() -> last().closeInTime()
                ? disk.obstacle()
                : Optional.of(settings.dataFolder() + " does not answer"));
        if (why.isPresent()) {
            throw new IOException(why.get());
        }
    }

    private StoredLog checked() throws IOException, LogStartFailed {
        TermFile.repairIfDamaged(termFile(), last().term());
        return StoredLog.check(settings);
    }

    private void noteFault(String why) {
        if (fault.isEmpty()) {
            LOG.error("the log cannot be written; this node keeps its resources, and tries again: {}", why);
        }
        fault = Optional.of(why);
        listener.unwritable(fault);
    }

    /** Does nothing once the log has ended. */
    private void inTurn(Runnable work) {
        turn.lock();
        try {
            if (!hasEnded) {
                work.run();
            }
        } finally {
            turn.unlock();
        }
    }

    private void inTurnAfter(Duration pause, Runnable work) {
        after(pause, () -> inTurn(work));
    }

    private void after(Duration pause, Runnable work) {
        Threads.start(Thread.ofPlatform().name("replica").daemon()
                .uncaughtExceptionHandler((_, e) -> listener.failed("the log cannot be opened again: " + e)),
                () -> {
                    LockSupport.parkNanos(pause.toNanos());
                    work.run();
                });
    }

    void close() {
        hasEnded = true;
        try {
            // A stalled disk holds the turn for ever. The node must still exit.
            if (turn.tryLock(RatisAgreedLog.CLOSE_LIMIT.toNanos(), TimeUnit.NANOSECONDS)) {
                turn.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (opened.isDone()) {
            last().close();
        }
    }
}
