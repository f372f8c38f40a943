package org.quorate.membership;

/** This node's lease, timed by its own clock. May be read from any thread. */
public interface Lease {

    /** No lease is held. */
    long NONE = Long.MIN_VALUE;

    /**
     * The end of the lease in {@link BootClock} nanoseconds, or {@link #NONE}. This node may keep its
     * resources until then.
     */
    long untilBoottimeNanos();

    default boolean isHeld(long nowBoottimeNanos) {
        long until = untilBoottimeNanos();
        return until != NONE && nowBoottimeNanos < until;
    }
}
