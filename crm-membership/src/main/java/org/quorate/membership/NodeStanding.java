package org.quorate.membership;

/**
 * A node's newest incarnation and its standing, according to the replicated state.
 *
 * @param boot the boot in which that incarnation joined
 * @param keepsData whether it may own a resource that no wait ends, and that a reboot would free
 */
public record NodeStanding(Incarnation incarnation, Standing standing, BootTag boot, boolean keepsData) {

    /** A node whose boot is unknown. */
    public NodeStanding(Incarnation incarnation, Standing standing) {
        this(incarnation, standing, BootTag.UNKNOWN, false);
    }
}
