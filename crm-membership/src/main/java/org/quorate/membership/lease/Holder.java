package org.quorate.membership.lease;

import java.time.Duration;
import org.quorate.membership.Lease;
import org.quorate.membership.Standings;
import org.quorate.membership.VoterList;

/**
 * The lease, and its state as last reported to the listener.
 *
 * @param reportedUntil the reported end of the lease, or {@link Lease#NONE}
 * @param reportedAsOf the start of that lease, or {@link Lease#NONE}
 * @param reportedLost whether the loss of this incarnation was reported
 * @param grantedAsOf the start of the last lease granted by the previous voter list, or {@link Lease#NONE}.
 *     It ends after the current L, like any other lease
 */
record Holder(LeaseHolding holding, long reportedUntil, long reportedAsOf, boolean reportedLost,
        long grantedAsOf) {

    static Holder of(LeaseHolding holding) {
        return new Holder(holding, Lease.NONE, Lease.NONE, false, Lease.NONE);
    }

    Holder with(LeaseHolding next) {
        return new Holder(next, reportedUntil, reportedAsOf, reportedLost, grantedAsOf);
    }

    /**
     * Applies a change of the voter list. If no voter has left, the current lease runs to its end, as if this
     * node had applied the change only then. This is needed because the new voter could not be asked earlier.
     */
    Holder afterVoterChange(VoterList before, VoterList now) {
        if (now.version() == before.version()) {
            return this;
        }
        return new Holder(holding.afterVoterChange(before, now), reportedUntil, reportedAsOf, reportedLost,
                now.hasAllOf(before) ? reportedAsOf : Lease.NONE);
    }

    /** The end of the lease, or {@link Lease#NONE}. */
    long until(Standings own, Duration lease) {
        if (holding.isLost()) {
            return Lease.NONE;
        }
        long granted = grantedAsOf == Lease.NONE ? Lease.NONE : grantedAsOf + lease.toNanos();
        return Math.max(granted, holding.until(own, lease));
    }

    Holder told(long until, Duration lease) {
        return new Holder(holding, until, until - lease.toNanos(), holding.isLost(), grantedAsOf);
    }

    /** Records that no lease is held. */
    Holder withoutReportedLease() {
        return new Holder(holding, Lease.NONE, Lease.NONE, holding.isLost(), grantedAsOf);
    }

    boolean isHeld() {
        return reportedUntil != Lease.NONE;
    }
}
