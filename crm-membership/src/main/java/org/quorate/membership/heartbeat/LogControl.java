package org.quorate.membership.heartbeat;

import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.lease.LogEnd;

/** The log operations that the heartbeats use. A method may block unless it says otherwise. */
public interface LogControl {

    /**
     * Starts an election at once, if {@code silentLeader} still leads in {@code term}. If
     * {@code silentLeader} is this node, starts one only if there is still no leader.
     */
    void stand(NodeName silentLeader, long term);

    /** Gives leadership up, if this node leads. */
    void resign(String why);

    /** Transfers leadership to another voter, if this node leads. */
    void handOver(NodeName to);

    /** Replaces the connections to a node that is heard again after an outage. */
    void reconnect(NodeName node);

    /** The current leader, as far as the log knows. Must not block. */
    Leadership leadership();

    /** The end of this voter's log. Must not block. */
    LogEnd logEnd();
}
