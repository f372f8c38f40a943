package org.quorate.membership.heartbeat;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.RecentWorst;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Timings;
import org.quorate.membership.Vitals;
import org.quorate.membership.lease.Message;

/** Collects the {@link Vitals}. Only the heartbeat thread writes; any thread may read. */
final class VitalsRecorder {

    private static final long NOT_HELD = Long.MIN_VALUE;

    private final ConcurrentMap<NodeName, Heard> heard = new ConcurrentHashMap<>();
    private final RecentWorst lateness;
    /** How much of the lease had elapsed when it was extended. */
    private final RecentWorst leaseUsed;
    private final HiccupRecorder hiccups;
    private long leaseUntil = NOT_HELD;
    private Leadership leader = new Leadership.NoLeader();
    private volatile ThreadPriority urgency = ThreadPriority.NONE;
    private final AtomicLong leasesEnded = new AtomicLong();
    private final AtomicLong leaderChanges = new AtomicLong();

    private record Heard(long at, RecentWorst gap) {}

    VitalsRecorder(long now) {
        lateness = new RecentWorst(now);
        leaseUsed = new RecentWorst(now);
        hiccups = new HiccupRecorder(now);
    }

    void runsWith(ThreadPriority given) {
        urgency = given;
    }

    void woke(long wantedAt, long now) {
        lateness.add(Math.max(0, now - wantedAt), now);
        hiccups.woke(wantedAt, now);
    }

    /** The next silence is a drill. Thread-safe. */
    void muted() {
        hiccups.excuse();
    }

    void heard(NodeName node, Message message, long now) {
        if (message instanceof Message.Answer answer) {
            hiccups.answered(answer.standing(), leaseUntil != NOT_HELD);
        }
        var before = heard.get(node);
        var gap = before == null ? new RecentWorst(now) : before.gap();
        if (before != null) {
            gap.add(now - before.at(), now);
        }
        heard.put(node, new Heard(now, gap));
    }

    void told(MembershipEvent event, Timings timings, long now) {
        hiccups.told(event, timings, now);
        var lease = timings.lease();
        switch (event) {
            case MembershipEvent.LeaseHeld(_, var until, _) -> {
                if (leaseUntil != NOT_HELD) {
                    leaseUsed.add(lease.toNanos() - (leaseUntil - now), now);
                }
                leaseUntil = until;
            }
            case MembershipEvent.LeaseEnded _ -> {
                leaseUsed.add(lease.toNanos(), now);
                leaseUntil = NOT_HELD;
                leasesEnded.incrementAndGet();
            }
            default -> {
                // Other events are not counted.
            }
        }
    }

    /** Counts leader changes. A period without a leader is not a change. */
    void led(Leadership by) {
        if ((by instanceof Leadership.Leads || by instanceof Leadership.Follows) && !by.equals(leader)) {
            leader = by;
            leaderChanges.incrementAndGet();
        }
    }

    Vitals vitals(Duration lease, long now) {
        SortedMap<NodeName, Duration> gaps = new TreeMap<>();
        heard.forEach((node, known) -> gaps.put(node, Duration.ofNanos(known.gap().of(now))));
        return new Vitals(urgency, Duration.ofNanos(lateness.of(now)),
                Duration.ofNanos(Math.max(0, lease.toNanos() - leaseUsed.of(now))), gaps, leasesEnded.get(),
                leaderChanges.get(), hiccups.hiccups(now));
    }
}
