package org.quorate.node.isolation;

import java.util.OptionalLong;

/**
 * Decides the deadline that the guardian enforces if the daemon cannot act. All times are nanoseconds on
 * CLOCK_BOOTTIME.
 *
 * @param own the deadline that follows from this incarnation's lease, or {@link #NONE}
 * @param inherited the deadline that the previous daemon left, or {@link #NONE}
 * @param isCapped whether the deadline must not be extended, as during an isolation or leftover probes
 */
public record GuardDeadline(long own, long inherited, boolean isCapped) {

    /** There is nothing to guard. */
    public static final long NONE = Long.MIN_VALUE;

    /** The deadline to give to the guardian after a step; empty if it keeps the one that it has. */
    public OptionalLong changeFrom(GuardDeadline before) {
        if (isCapped) {
            return capped() == before.capped() ? OptionalLong.empty() : OptionalLong.of(capped());
        }
        long previous = before.isCapped ? Long.MAX_VALUE : before.own;
        return own == previous ? OptionalLong.empty() : OptionalLong.of(own);
    }

    /**
     * While a node probes for leftovers, it keeps the previous daemon's deadline. After a planned restart
     * that can be much later than its own lease allows. Once it owns a resource that it found, its own lease
     * sets the deadline, but never later than the inherited one.
     */
    private long capped() {
        return isCapped && own != NONE ? Math.min(own, inherited) : inherited;
    }
}
