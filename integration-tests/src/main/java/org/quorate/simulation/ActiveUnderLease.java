package org.quorate.simulation;

import java.time.Duration;
import org.quorate.simulation.Services.Truth;

/**
 * No at-most-one resource stays active or promoted beyond its machine's lease, budget and drift margin.
 * Resources that need fencing are exempt, and so is one that is arriving by live migration.
 */
final class ActiveUnderLease implements Invariant {

    @Override
    public void afterStep(World world) {
        for (var machine : world.machines()) {
            if (machine.services().owned().isEmpty()) {
                continue;
            }
            if (world.agenda().now() <= machine.longestLease().until()) {
                continue;
            }
            long end = machine.longestLease().until() == Long.MIN_VALUE
                    ? Long.MIN_VALUE
                    : machine.longestLease().until() + grace(world).toNanos();
            if (world.agenda().now() > end) {
                machine.services().owned().forEach((resource, truth) -> require(
                        truth != Truth.HONEST
                                || !world.power().isEndedByWaiting(resource, machine.name()),
                        () -> resource + " is active on " + machine + ", whose lease and budget ended at "
                                + end / 1e9));
            }
        }
    }

    /** The isolation budget plus the takeover's drift margin, which is 3 % of L + B. */
    private static Duration grace(World world) {
        var timings = world.log().longestTimings();
        return timings.takeoverWait().minus(timings.lease());
    }
}
