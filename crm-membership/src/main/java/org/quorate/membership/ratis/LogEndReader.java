package org.quorate.membership.ratis;

import java.util.concurrent.locks.Lock;
import org.apache.ratis.server.raftlog.RaftLog;
import org.quorate.membership.lease.LogEnd;

/**
 * Reads the end of the log without waiting for its lock. A thread of normal priority holds that while it
 * appends, and on a busy machine for longer than a lease. Thread-safe.
 */
final class LogEndReader {

    private final RaftLog log;
    private final Lock lock;
    private volatile LogEnd known = LogEnd.EMPTY;

    LogEndReader(RaftLog log) {
        this.log = log;
        lock = RatisInternals.readLock(log);
    }

    /**
     * During a write, the end at the last reading.
     *
     * @throws IllegalStateException if the log is closed
     */
    LogEnd read() {
        if (lock.tryLock()) {
            try {
                var last = log.getLastEntryTermIndex();
                known = last == null ? LogEnd.EMPTY : new LogEnd(last.getTerm(), last.getIndex());
            } finally {
                lock.unlock();
            }
        }
        return known;
    }
}
