package org.quorate.membership.ratis;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.AwaitToRun;

/**
 * All that Quorate takes from Ratis by reflection. Each use mends a fault; docs/design/ratis.md names it and
 * its test. The members are looked up together, when the first log is opened. So another version of Ratis
 * fails the start, and not an election months later.
 */
final class RatisInternals {

    private static final Class<?> DIVISION = hidden("RaftServerImpl");
    private static final Field STATE = field(DIVISION, "state");
    private static final Field UPDATER = field(STATE.getType(), "stateMachineUpdater");
    private static final Field UPDATER_SIGNAL = field(hidden("StateMachineUpdater"), "awaitForSignal");
    private static final Field LOG_LOCK = field(RaftLogBase.class, "lock");
    private static final Field LOG_STORAGE = field(SegmentedRaftLog.class, "storage");
    private static final Field LOG_EVICTION = field(SegmentedRaftLog.class, "cacheEviction");
    private static final Method STAND = method(DIVISION, "changeToCandidate", boolean.class);
    private static final Method STEP_DOWN = method(hidden("LeaderStateImpl"), "submitStepDownEvent",
            long.class, LeaderState.StepDownReason.class);

    private RatisInternals() {}

    private interface Reflection<T> {

        T get() throws ReflectiveOperationException;
    }

    /** Replaces the signal that wakes the thread which applies entries. */
    static void wakeUpdaterBy(RaftServer.Division division, AwaitForSignal signal) {
        var _ = reflect(() -> {
            UPDATER_SIGNAL.set(((Supplier<?>) UPDATER.get(STATE.get(division))).get(), signal);
            return signal;
        });
    }

    /** Ratis offers this lock only by waiting for it. */
    static Lock readLock(RaftLog log) {
        return reflect(() -> ((ReadWriteLock) LOG_LOCK.get(log)).readLock());
    }

    /** Replaces the storage through which the log stores terms and votes. */
    static void storeIn(RaftLog log, RaftStorage storage) {
        var _ = reflect(() -> {
            LOG_STORAGE.set(log, storage);
            return storage;
        });
    }

    /** The thread that drops old segments from memory. */
    static AwaitToRun cacheEviction(RaftLog log) {
        return reflect(() -> (AwaitToRun) LOG_EVICTION.get(log));
    }

    /** Starts an election without a pre-vote. The public request is refused after any failed election. */
    static void stand(RaftServer.Division division) {
        var _ = reflect(() -> STAND.invoke(division, true));
    }

    /** Steps down into a higher term. The public method ignores that of a replica which is being added. */
    static void stepDown(LeaderState leader, long term) {
        var _ = reflect(() -> STEP_DOWN.invoke(leader, term, LeaderState.StepDownReason.HIGHER_TERM));
    }

    private static Class<?> hidden(String name) {
        return reflect(() -> Class.forName("org.apache.ratis.server.impl." + name));
    }

    private static Field field(Class<?> owner, String name) {
        return opened(reflect(() -> owner.getDeclaredField(name)));
    }

    private static Method method(Class<?> owner, String name, Class<?>... parameters) {
        return opened(reflect(() -> owner.getDeclaredMethod(name, parameters)));
    }

    private static <T extends AccessibleObject> T opened(T member) {
        member.setAccessible(true);
        return member;
    }

    private static <T> T reflect(Reflection<T> work) {
        try {
            return work.get();
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(String.valueOf(e.getCause()), e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Quorate cannot run on this version of Ratis, which lacks "
                    + e.getMessage() + "; see docs/design/ratis.md", e);
        }
    }
}
