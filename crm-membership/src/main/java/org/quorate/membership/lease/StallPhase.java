package org.quorate.membership.lease;

import java.time.Duration;
import java.util.TreeMap;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.lease.FailureDetector.Stall;

/** The part of a step that finds logs which do not advance. Their limits do not depend on D. */
final class StallPhase {

    /** How long a leader's entries may wait without any being applied. Doubles with each setback. */
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(3);

    /** The same for a leader's first entry, which also waits for new connections and for a replay. */
    private static final Duration FIRST_ENTRY_LIMIT = Duration.ofSeconds(10);

    /** How long a member may lag and apply nothing. It then stops its resources itself, and exits. */
    static final Duration OWN_LIMIT = Duration.ofMinutes(2);

    /** The leader gives up on a stalled member that is still heard only after the time for a clean stop. */
    static final Duration MEMBER_LIMIT = Duration.ofMinutes(30);

    private StallPhase() {}

    private static Owner waitingEntries(NodeName self) {
        return new Owner(self, Incarnation.NONE);
    }

    /** Records since when this node's log has held entries without applying any. */
    static void watchOwnLog(HeartbeatStep step) {
        var own = waitingEntries(step.self);
        var stalls = step.detector.stalls();
        if (step.logEnd.index() > step.applied.logIndex()) {
            step.detector = step.detector
                    .with(Sorted.with(stalls, own, stall(step, own, step.applied.logIndex())));
        } else if (stalls.containsKey(own)) {
            step.detector = step.detector.with(Sorted.without(stalls, own));
        }
    }

    /** How long entries have waited under the present leader. */
    static Duration waited(FailureDetector detector, NodeName self, long now) {
        var stall = detector.stalls().get(waitingEntries(self));
        return stall == null ? Duration.ZERO : Duration.ofNanos(now - stall.since());
    }

    /** Resigns if entries wait and none is applied. Another voter's disk may work. */
    static void resignIfStuck(HeartbeatStep step) {
        var own = waitingEntries(step.self);
        var stall = step.detector.stalls().get(own);
        if (stall == null || step.standings().voters().size() == 1) {
            return;
        }
        var candidacy = step.detector.candidacy();
        var limit = step.detector.leadership() instanceof Leadership.Leads ? LEADER_LIMIT : FIRST_ENTRY_LIMIT;
        if (step.now - stall.since() >= candidacy.doubled(limit)) {
            step.effects.add(new HeartbeatEffect.Resign("its log has not advanced for "
                    + Duration.ofNanos(step.now - stall.since()).toMillis() + " ms"));
            step.detector = step.detector.with(candidacy.resigned())
                    .with(Sorted.without(step.detector.stalls(), own));
        }
    }

    /** Compares this member's position with a voter's answer. Time without a majority does not count. */
    static void compare(HeartbeatStep step, Message.Answer answer) {
        var me = new Owner(step.self, step.holder.holding().mine());
        if (answer.appliedIndex() <= step.applied.index() || !step.holder.isHeld()) {
            return;
        }
        var stall = stall(step, me, step.applied.index());
        if (stall.since() < step.contact.regainedAt()) {
            stall = new Stall(stall.appliedIndex(), step.now);
        }
        step.detector = step.detector
                .with(Sorted.with(step.detector.stalls(), me, reported(step, me, stall, OWN_LIMIT)));
    }

    /** Finds members that are cut off from the log: they are heard, but lag and apply nothing. */
    static void findStalled(HeartbeatStep step) {
        var stalls = new TreeMap<>(step.detector.stalls());
        stalls.keySet().removeIf(owner -> !owner.node().equals(step.self));
        for (var owner : step.detector.watchedSince().keySet()) {
            long applied = step.book.appliedIndexes().get(owner, Long.MAX_VALUE);
            if (owner.node().equals(step.self) || applied >= step.applied.index()) {
                continue;
            }
            stalls.put(owner, reported(step, owner, stall(step, owner, applied), MEMBER_LIMIT));
        }
        step.detector = step.detector.with(stalls);
    }

    /** Reports a stall that has reached its limit, and starts it again. */
    private static Stall reported(HeartbeatStep step, Owner owner, Stall stall, Duration limit) {
        var stood = Duration.ofNanos(step.now - stall.since());
        if (stood.compareTo(limit) < 0) {
            return stall;
        }
        step.tell(new MembershipEvent.NodeStalled(owner.node(), owner.incarnation(), stall.appliedIndex(),
                stood));
        return new Stall(stall.appliedIndex(), step.now);
    }

    private static Stall stall(HeartbeatStep step, Owner owner, long appliedIndex) {
        var before = step.detector.stalls().get(owner);
        return before != null && before.appliedIndex() == appliedIndex
                ? before
                : new Stall(appliedIndex, step.now);
    }
}
