package org.quorate.membership.heartbeat;

import java.time.Duration;
import org.quorate.membership.Hiccups;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.RecentWorst;
import org.quorate.membership.Standing;
import org.quorate.membership.Timings;

/**
 * Collects the {@link Hiccups}. Only those that begin under a lease count, so a daemon's start is none. Only
 * the heartbeat thread writes, unless a method says otherwise; any thread may read.
 */
final class HiccupRecorder {

    private static final long NOT_DUE = Long.MAX_VALUE;

    private final RecentWorst answersLate;
    private final RecentWorst stoodStill;
    /** When the renewal was due that follows the newest lease. */
    private volatile long dueAt = NOT_DUE;

    HiccupRecorder(long now) {
        answersLate = new RecentWorst(Hiccups.MEMORY, now);
        stoodStill = new RecentWorst(Hiccups.MEMORY, now);
    }

    void woke(long wantedAt, long now) {
        if (dueAt != NOT_DUE) {
            add(stoodStill, now - wantedAt, now);
        }
    }

    /** Call before the answer takes effect. A voter that knows nobody has been restarted, not silent. */
    void answered(Standing standing, boolean hasLease) {
        if (standing == Standing.UNKNOWN && !hasLease) {
            excuse();
        }
    }

    /** The present interruption was planned, and does not count. Thread-safe. */
    void excuse() {
        dueAt = NOT_DUE;
    }

    void told(MembershipEvent event, Timings timings, long now) {
        if (event instanceof MembershipEvent.LeaseHeld(_, var until, var lease)) {
            end(now);
            dueAt = until - lease.toNanos() + timings.heartbeatPeriod().toNanos();
        } else if (event instanceof MembershipEvent.DeclaredLost) {
            // The node hears the voters again. The time for which it then rejoins is no hiccup.
            end(now);
        }
    }

    private void end(long now) {
        long since = dueAt;
        dueAt = NOT_DUE;
        if (since != NOT_DUE) {
            add(answersLate, now - since, now);
        }
    }

    private static void add(RecentWorst worst, long nanos, long now) {
        if (nanos <= Hiccups.LONGEST.toNanos()) {
            worst.add(nanos, now);
        }
    }

    Hiccups hiccups(long now) {
        return new Hiccups(Duration.ofNanos(answersLate.of(now)), Duration.ofNanos(stoodStill.of(now)));
    }
}
