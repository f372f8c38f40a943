package org.quorate.membership.heartbeat;

import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.lease.LogEnd;

/** The log operations that the heartbeats use. A method may block unless it says otherwise. */
public interface LogControl {

    /** In place of a term: Raft's own heartbeats are needed. No leader has this term. */
    long NOT_QUIET = 0;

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

    /** The term in which a Renew to that node stands in for Raft's heartbeat. Must not block. */
    long quietTerm(NodeName to);

    /** Takes that term from another node's Renew. Must not block. */
    void heardQuietTerm(NodeName from, long term);
}
