package org.quorate.membership.lease;

import java.time.Duration;
import java.util.TreeMap;
import org.quorate.membership.Incarnation;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.Owner;
import org.quorate.membership.lease.FailureDetector.Stall;

/** The part of a step in which a leader finds logs that do not advance, its own included. */
final class StallPhase {

    /** How long a leader's entries may wait without any being applied. Doubles with each setback. */
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(3);

    private StallPhase() {}

    /** Resigns if entries wait and none is applied. Another voter's disk may work. */
    static void resignIfStuck(HeartbeatStep step) {
        var own = new Owner(step.self, Incarnation.NONE);
        if (step.logEnd.index() <= step.applied.logIndex() || step.standings().voters().size() == 1) {
            step.detector = step.detector.with(Sorted.without(step.detector.stalls(), own));
            return;
        }
        var stall = stall(step, own, step.applied.logIndex());
        var candidacy = step.detector.candidacy();
        if (step.now - stall.since() >= candidacy.doubled(LEADER_LIMIT)) {
            step.effects.add(new HeartbeatEffect.Resign("its log has not advanced for "
                    + Duration.ofNanos(step.now - stall.since()).toMillis() + " ms"));
            step.detector = step.detector.with(candidacy.resigned());
            stall = new Stall(stall.appliedIndex(), step.now);
        }
        step.detector = step.detector.with(Sorted.with(step.detector.stalls(), own, stall));
    }

    /** Finds members that are cut off from the log: they are heard, but lag and apply nothing. */
    static void findStalled(HeartbeatStep step) {
        var stalls = new TreeMap<>(step.detector.stalls());
        stalls.keySet().removeIf(owner -> !owner.node().equals(step.self));
        for (var owner : step.detector.watchedSince().keySet()) {
            var heard = step.book.heard().get(owner);
            if (heard == null || owner.node().equals(step.self)
                    || heard.appliedIndex() >= step.applied.index()) {
                continue;
            }
            var stall = stall(step, owner, heard.appliedIndex());
            long stood = step.now - stall.since();
            if (stood >= step.timings().stallLimit().toNanos()) {
                step.tell(new MembershipEvent.NodeStalled(owner.node(), owner.incarnation(),
                        heard.appliedIndex(), Duration.ofNanos(stood)));
                stall = new Stall(heard.appliedIndex(), step.now);
            }
            stalls.put(owner, stall);
        }
        step.detector = step.detector.with(stalls);
    }

    private static Stall stall(HeartbeatStep step, Owner owner, long appliedIndex) {
        var before = step.detector.stalls().get(owner);
        return before != null && before.appliedIndex() == appliedIndex
                ? before
                : new Stall(appliedIndex, step.now);
    }
}
