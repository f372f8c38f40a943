package org.quorate.membership.ratis;

import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;

/** The timer after which a follower stands for election. Ratis offers no access. Takes no lock. */
final class ElectionTimer {

    private final RaftServer.Division division;
    private final AtomicReference<?> follower;
    private final Field lastRequest;

    ElectionTimer(RaftServer.Division division) {
        this.division = division;
        try {
            follower = (AtomicReference<?>) LeanStart.read(LeanStart.read(division, "role"), "followerState");
            lastRequest = LeanStart.field(Class.forName("org.apache.ratis.server.impl.FollowerState"),
                    "lastRpcTime");
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis has no election timer", e);
        }
    }

    /** Restarts it if this replica follows the leader of that term. Returns whether it does. */
    boolean restart(long term) {
        var info = division.getInfo();
        var state = follower.get();
        if (state == null || info.getCurrentTerm() != term || info.getLeaderId() == null) {
            return false;
        }
        try {
            lastRequest.set(state, Timestamp.currentTime());
            return true;
        } catch (IllegalAccessException e) {
            throw new LinkageError("this version of Ratis has no election timer", e);
        }
    }
}
