package org.quorate.api.control;

import java.util.ArrayList;
import java.util.List;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Timings;
import org.quorate.status.GuardianTiming;

/** What status says of a guardian that may miss a deadline, or has missed one. */
final class GuardianAdvice {

    private static final String RAISE = "raise failure-detection";

    private GuardianAdvice() {}

    /** @param heartbeats the priority of the daemon's heartbeats, whose lack has advice of its own */
    static List<String> of(GuardianTiming guardian, ThreadPriority heartbeats, Timings inForce) {
        var advice = new ArrayList<String>();
        guardian.worstMargin(inForce).filter(margin -> margin.isNegative())
                .ifPresent(margin -> advice.add("within the last hour, this node had a resource down "
                        + -margin.toMillis()
                        + " ms later than it must; if its machine can stand still for that long, " + RAISE));
        if (guardian.isTooSlowFor(inForce)) {
            advice.add("this node needs " + guardian.takes().toMillis() + " ms to take its resources down, "
                    + "which is longer than the others wait; " + RAISE + ", or spread the resources");
        }
        if (guardian.takes().isPositive() && heartbeats == ThreadPriority.REAL_TIME
                && inForce.failureDetection().compareTo(Timings.CALM_WITHOUT_PRIORITY) < 0) {
            if (guardian.priority() != ThreadPriority.REAL_TIME) {
                advice.add("this node's guardian has no real-time priority, so it can be late on a busy "
                        + "machine; run quorated as root or with LimitRTPRIO=20, or " + RAISE);
            }
            if (!guardian.isLockedInMemory()) {
                advice.add("this node's guardian is not locked in memory, so it can be late when memory is "
                        + "short; run quorated as root or with LimitMEMLOCK=32M, or " + RAISE);
            }
        }
        return advice;
    }
}
