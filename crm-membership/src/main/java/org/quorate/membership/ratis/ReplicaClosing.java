package org.quorate.membership.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes a Ratis server that has started. */
final class ReplicaClosing {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaClosing.class);
    private static final Duration POLL = Duration.ofMillis(10);

    private ReplicaClosing() {}

    /** A stalled disk blocks this for ever, so the caller must set a limit. */
    static void close(RaftServer server, RaftServer.Division division) {
        // Ratis would wait for this thread while it holds the log's lock, which the thread may need.
        RatisInternals.cacheEviction(division.getRaftLog()).close();
        try {
            server.close();
        } catch (IOException e) {
            LOG.warn("the log was not closed cleanly: {}", e.getMessage());
        }
        // Ratis returns at once if one of its own threads has begun to close the replica.
        while (division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSING) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
