package org.quorate.membership.ratis;

import java.io.IOException;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.management.ObjectName;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JmxRegister;
import org.apache.ratis.util.JvmPauseMonitor;
import org.apache.ratis.util.MemoizedSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a Ratis server without the costs that it has no setting for. See docs/design/log.md. */
final class LeanStart {

    private static final Logger LOG = LoggerFactory.getLogger(LeanStart.class);
    /** Ratis' updater polls ten times a second, because it can miss a signal. */
    private static final Duration UPDATER_POLL = Duration.ofSeconds(10);
    /** A log that has applied nothing for this long is at rest. */
    private static final Duration REST = Duration.ofSeconds(3);
    private static final Duration REPLAY_LIMIT = Duration.ofMillis(500);
    private static final Duration REPLAY_POLL = Duration.ofMillis(2);

    private LeanStart() {}

    /** Closes the server if the start fails. Otherwise its threads would keep the process alive. */
    static void startOrClose(RaftServer server, RaftServer.Division division, RatisStateMachine machine)
            throws IOException {
        try {
            startWithoutJmx(server, division);
            ((JvmPauseMonitor) read(server, "pauseMonitor")).stop();
            keepSignals(((MemoizedSupplier<?>) read(read(division, "state"), "stateMachineUpdater")).get(),
                    () -> rest(machine, division));
        } catch (IOException | RuntimeException e) {
            machine.expectClose();
            server.close();
            throw e;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis lacks a field", e);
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

    /** Ratis does not register a bean that has a name already. */
    private static void startWithoutJmx(RaftServer server, RaftServer.Division division)
            throws IOException, ReflectiveOperationException {
        var bean = read(division, "jmxAdapter");
        var name = field(JmxRegister.class, "registeredName");
        name.set(bean, ObjectName.WILDCARD);
        try {
            server.start();
        } finally {
            name.set(bean, null);
        }
    }

    /** A signal may still go to the old object, so the new one begins as given. */
    private static void keepSignals(Object updater, Runnable atRest) throws ReflectiveOperationException {
        var kept = new KeptSignal(updater) {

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
        field(updater.getClass(), "awaitForSignal").set(updater, kept);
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

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        return field(owner.getClass(), name).get(owner);
    }

    static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        var field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
