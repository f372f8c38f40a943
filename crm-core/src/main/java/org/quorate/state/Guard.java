package org.quorate.state;

/**
 * What becomes of a resource on a node that has no lease (docs/design/terms.md). A later constant leaves it
 * alone for longer, or ends it more gently.
 */
public enum Guard {

    /** After the grace it is paused: its addresses are removed and its processes frozen. */
    PAUSE,
    /** After the grace it is stopped, and killed if the stop is late. */
    STOP,
    /** Like STOP, and the machine is reset if the resource outlasts the killing. */
    WATCHDOG,
    /** It runs on, because a takeover needs fencing. After quorum-grace it is stopped in order. */
    FENCING,
    /** It runs on until it is given to another node: it may run twice, or no-quorum-policy keeps it. */
    KEEP,
    /** It is unmanaged or in maintenance, and is never touched. */
    UNMANAGED;

    /** Whether the node ends the resource by a deadline, so that a takeover can wait for that. */
    public boolean hasDeadline() {
        return compareTo(WATCHDOG) <= 0;
    }
}
