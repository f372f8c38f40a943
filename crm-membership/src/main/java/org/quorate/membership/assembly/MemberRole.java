package org.quorate.membership.assembly;

/** The role of a member. */
public enum MemberRole {
    /** Votes and runs resources. */
    NODE,
    /** Votes, stores the log and answers heartbeats. Runs no resources. */
    ARBITER
}
