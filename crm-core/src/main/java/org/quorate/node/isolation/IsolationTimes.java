package org.quorate.node.isolation;

import static org.quorate.node.isolation.Hold.NEVER;

import java.time.Duration;
import org.quorate.membership.Timings;
import org.quorate.model.Configuration;
import org.quorate.node.isolation.Hold.Offsets;
import org.quorate.state.Guard;
import org.quorate.state.Terms;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Owners;

/** Turns terms into the deadlines of a hold. All points in time are nanoseconds on CLOCK_BOOTTIME. */
public final class IsolationTimes {

    private final Timings timings;
    private final Duration withoutQuorum;

    public IsolationTimes(Configuration configuration) {
        timings = Owners.timings(configuration);
        withoutQuorum = Graces.withoutQuorum(configuration);
    }

    /** The time at which the guardian acts without a grace. The killing uses the rest of the budget. */
    public long base(long leaseEnd) {
        return leaseEnd + timings.guarding().toNanos();
    }

    /**
     * The deadlines without a grace: the stops begin when the lease ends, and get a part of the budget.
     *
     * @param reset the offset by which the watchdog has reset the machine
     */
    public Offsets strict(long reset) {
        long release = -timings.guarding().toNanos();
        return new Offsets(release, release + timings.stopping().toNanos(), 0, reset);
    }

    /** The deadlines of stored terms, on a machine whose watchdog takes that long to reset it. */
    public Offsets of(Terms terms, Duration resetTakes) {
        var strict = strict(NEVER);
        long grace = terms.grace().toNanos();
        long more = grace + terms.stopTime().toNanos();
        return switch (terms.guard()) {
            case PAUSE, STOP, WATCHDOG -> new Offsets(strict.release() + grace, strict.kill() + more, more,
                    terms.guard() == Guard.WATCHDOG ? more + resetTakes.toNanos() : NEVER);
            case FENCING ->
                new Offsets(strict.release() + Math.max(grace, withoutQuorum.toNanos()), NEVER, NEVER, NEVER);
            case KEEP, UNMANAGED -> Offsets.NONE;
        };
    }

    /** When the daemon next acts on a hold by itself: it pauses it, stops it, or ends its pause. */
    public long dueAt(Hold hold, long base) {
        long release = hold.at(base, hold.offsets().release());
        if (release != NEVER && !hold.guard().hasDeadline() && base != GuardOrders.NO_BASE) {
            // No takeover counts from an earlier incarnation's lease here, so the newest one decides.
            release = Math.max(release, base + hold.offsets().release());
        }
        return switch (hold.stage()) {
            case RUNNING, RESUMING -> release;
            case PAUSED -> release == NEVER ? NEVER : release + withoutQuorum.toNanos();
            case PAUSING, RELEASING, KILLED, RELEASED -> NEVER;
        };
    }

    /**
     * A node that has given up all it owned waits this long before it rejoins, so that others can take over.
     */
    public Duration holdOff() {
        return timings.lease().plus(timings.isolationBudget());
    }
}
