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

    /** Lets another voter lead, if this node leads. */
    void handOver(NodeName to);

    /** Who leads, as the log knows at this moment; must not block. */
    Leadership leadership();

    /** Where this voter's log ends; must not block. */
    LogEnd logEnd();
}
