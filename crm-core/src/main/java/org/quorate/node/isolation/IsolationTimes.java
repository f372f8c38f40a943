package org.quorate.node.isolation;

import java.time.Duration;
import org.quorate.model.Configuration;
import org.quorate.state.Owners;

/** The deadlines of an isolation. All points in time are nanoseconds on CLOCK_BOOTTIME. */
public final class IsolationTimes {

    private IsolationTimes() {}

    /**
     * The deadline for the stops. They get a part of the isolation budget, and the rest is for killing. The
     * budget counts from the end of the lease, even if that was noticed late.
     */
    public static long stopDeadline(Configuration configuration, long leaseEnd, long now) {
        return Math.min(now, leaseEnd) + Owners.timings(configuration).stopping().toNanos();
    }

    /** The time at which the guardian kills. The killing uses the rest of the budget. */
    public static long killDeadline(Configuration configuration, long leaseEnd) {
        return leaseEnd + Owners.timings(configuration).guarding().toNanos();
    }

    /** After an isolation, the node waits this long before it rejoins, so that the others can take over. */
    public static Duration holdOff(Configuration configuration) {
        var timings = Owners.timings(configuration);
        return timings.lease().plus(timings.isolationBudget());
    }
}
