package org.quorate.node.isolation;

import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.ResourceId;
import org.quorate.state.Frozen;

/**
 * All that the guardian must enforce. It leaves a resource without a hold alone.
 *
 * @param base the end of the lease plus the time until the guardian acts without a grace, in nanoseconds on
 *     CLOCK_BOOTTIME; {@link #NO_BASE} if no deadline depends on it. It changes with each renewal
 * @param holds the same object as long as no hold changes
 */
public record GuardOrders(long base, SortedMap<ResourceId, Hold> holds) {

    public static final long NO_BASE = Long.MIN_VALUE;
    public static final GuardOrders NONE = new GuardOrders(NO_BASE, new TreeMap<>());

    public GuardOrders {
        holds = Frozen.of(holds);
    }

    /**
     * Whether it is too late to start, promote or resume the resource. This is checked after the orders are
     * written and before the agent starts. The check catches a stall before the write. The guardian catches a
     * stall after it.
     */
    public boolean isTooLateFor(ResourceId resource, long now) {
        return now >= deadline(resource);
    }

    /** When the guardian acts on the resource at the latest; {@link Hold#NEVER} if it leaves it alone. */
    public long deadline(ResourceId resource) {
        var hold = holds.get(resource);
        return hold == null ? Hold.NEVER : hold.guardianAt(base);
    }
}
