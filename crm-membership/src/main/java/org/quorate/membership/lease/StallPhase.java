package org.quorate.membership.lease;

import java.time.Duration;
import java.util.List;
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

    /** How long the others may go on without a member. It then stops its resources itself, and exits. */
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

    /**
     * Counts the time in which the others go on without this member. Only then does it help anybody that it
     * stops its resources. A voter that is ahead proves that only if it hears a majority besides this node.
     */
    static void compare(HeartbeatStep step, Message.Answer answer) {
        if (answer.appliedIndex() <= step.applied.index() || !step.holder.isHeld()
                || !isMajorityOfOthers(step, answer.hears())) {
            return;
        }
        var lag = step.contact.lag().seen(step.applied.index(), step.now);
        if (lag.length().compareTo(OWN_LIMIT) >= 0) {
            step.tell(new MembershipEvent.NodeStalled(step.self, step.holder.holding().mine(),
                    lag.appliedIndex(), lag.length()));
            lag = Lag.NONE;
        }
        step.contact = step.contact.with(lag);
    }

    private static boolean isMajorityOfOthers(HeartbeatStep step, List<NodeName> nodes) {
        return nodes.stream()
                .filter(node -> !node.equals(step.self) && step.standings().voters().contains(node))
                .count() >= step.standings().majority();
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
            stalls.put(owner, reported(step, owner, stall(step, owner, applied)));
        }
        step.detector = step.detector.with(stalls);
    }

    /** Reports a stall that has reached its limit, and starts it again. */
    private static Stall reported(HeartbeatStep step, Owner owner, Stall stall) {
        var stood = Duration.ofNanos(step.now - stall.since());
        if (stood.compareTo(MEMBER_LIMIT) < 0) {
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
