package org.quorate.membership;

/**
 * One node's view of who leads the log. Never rely on it for safety: a deposed leader may not know it yet.
 */
public sealed interface Leadership {

    /** This node leads in {@code term}, and has applied all entries of earlier terms. */
    record Leads(long term) implements Leadership {}

    /** This node has won an election, but has not yet committed and applied its first entry. */
    record Elected() implements Leadership {}

    /** Another node leads. */
    record Follows(NodeName leader, long term) implements Leadership {}

    /** No leader is known. */
    record NoLeader() implements Leadership {}
}
