package org.quorate.membership;

/** The membership status of one incarnation of a node, as a voter reports it. */
public enum Standing {
    /** The log lists the incarnation as a member. */
    MEMBER,
    /** The log has declared the incarnation lost, or has a later one of that node. This is final. */
    LOST,
    /** The voter's log does not know the incarnation, or the voter does not count yet. */
    UNKNOWN
}
