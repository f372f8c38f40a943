package org.quorate.state;

/** What a drill does to a node. */
public enum DrillFault {
    /** The processes of a resource are killed. */
    SERVICE,
    /** The daemon is killed, and started again. */
    DAEMON,
    /** The node's heartbeats are dropped for a while. */
    SILENCE,
    /** The node is fenced. */
    FENCE
}
