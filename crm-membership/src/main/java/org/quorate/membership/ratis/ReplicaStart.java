package org.quorate.membership.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a Ratis server, and has its log applied without delay. */
final class ReplicaStart {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaStart.class);
    /** Ratis' updater polls ten times a second, because it can miss a signal. */
    private static final Duration UPDATER_POLL = Duration.ofSeconds(10);
    /** A log that has applied nothing for this long is at rest. */
    private static final Duration REST = Duration.ofSeconds(3);
    private static final Duration REPLAY_LIMIT = Duration.ofMillis(500);
    private static final Duration REPLAY_POLL = Duration.ofMillis(2);

    private ReplicaStart() {}

    /** Closes the server if the start fails. Otherwise its threads would keep the process alive. */
    static void startOrClose(RaftServer server, RaftServer.Division division, RatisStateMachine machine)
            throws IOException {
        try {
            server.start();
            keepSignals(division, () -> rest(machine, division));
        } catch (IOException | RuntimeException | LinkageError e) {
            machine.expectClose();
            server.close();
            throw e;
        }
    }

    /**
     * Waits a moment for the stored entries to be applied. A node would otherwise react to each of them, and
     * ask to join with a number that it has used.
     */
    static void awaitReplay(RaftServer.Division division) {
        long stored = division.getRaftLog().getLastCommittedIndex();
        long until = System.nanoTime() + REPLAY_LIMIT.toNanos();
        while (division.getInfo().getLastAppliedIndex() < stored && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(REPLAY_POLL.toNanos());
        }
    }

    /** A signal may still go to the old object, so the new one begins as given. */
    private static void keepSignals(RaftServer.Division division, Runnable atRest) {
        var kept = new KeptSignal(division.getMemberId()) {

            private boolean isAtRest;

            @Override
            public boolean await(long time, TimeUnit unit) throws InterruptedException {
                boolean wasAtRest = isAtRest;
                isAtRest = !super.await((wasAtRest ? UPDATER_POLL : REST).toMillis(), TimeUnit.MILLISECONDS);
                if (isAtRest && !wasAtRest) {
                    atRest.run();
                }
                return !isAtRest;
            }
        };
        RatisInternals.wakeUpdaterBy(division, kept);
        kept.signal();
    }

    /** A full disk, or the want of a thread, must not close an idle log. */
    private static void rest(RatisStateMachine machine, RaftServer.Division division) {
        try {
            machine.rest(division.getRaftLog().getStartIndex());
        } catch (IOException | IllegalStateException | OutOfMemoryError e) {
            LOG.debug("no snapshot at rest: {}", e.getMessage());
        }
    }
}
