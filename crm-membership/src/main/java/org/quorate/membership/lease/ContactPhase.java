package org.quorate.membership.lease;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.membership.Incarnation;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;

/** The part of a step in which a leader checks that it is connected well enough to lead. */
final class ContactPhase {

    /** In units of D. If others hear a member and the leader has not for this long, their link is bad. */
    private static final int BAD_LINK = 2;

    /** In units of D. The minimum time between two attempts to give up leadership. */
    private static final int PATIENCE = 4;

    private ContactPhase() {}

    static void settle(HeartbeatStep step) {
        resignWithoutMajority(step);
        leaveBadLink(step);
    }

    /** Resigns if too few voters answer. The leader already stopped submitting after L. */
    private static void resignWithoutMajority(HeartbeatStep step) {
        long asOf = Math.max(step.contact.majorityAsOf(step.standings()), step.detector.since());
        long last = Math.max(asOf, step.detector.gaveUpAt());
        if (step.now - last < step.failureDetection()) {
            step.wakeBy(last + step.failureDetection());
            return;
        }
        var silence = Duration.ofNanos(step.now - asOf);
        step.detector = step.detector.gaveUp(step.now);
        step.effects.add(new HeartbeatEffect.Resign("no majority of voters has answered for "
                + silence.toMillis() + " ms"));
        step.tell(new MembershipEvent.ContactLost(silence));
    }

    /**
     * Hands leadership to a voter that hears a member which this node does not. That member is not lost, but
     * it gets no entries from here. The voter must also hear every node that this one hears, so leadership
     * cannot bounce between two nodes.
     */
    private static void leaveBadLink(HeartbeatStep step) {
        var missed = missed(step);
        if (missed.isEmpty() || step.now < step.detector.gaveUpAt() + PATIENCE * step.failureDetection()) {
            return;
        }
        var better = step.standings().voters().stream()
                .filter(voter -> isAsWellConnected(step, voter) && hears(step, voter, missed)).findFirst();
        if (better.isPresent()) {
            step.detector = step.detector.gaveUp(step.now);
            step.effects.add(new HeartbeatEffect.HandOver(better.get(),
                    "it hears " + missed + ", which this node does not"));
        }
    }

    private static SortedSet<NodeName> missed(HeartbeatStep step) {
        var missed = new TreeSet<NodeName>();
        for (var member : step.detector.watchedSince().keySet()) {
            long since = Math.max(step.detector.since(),
                    step.book.lastHeardAt(new Owner(member.node(), Incarnation.NONE)));
            long missedAt = since + BAD_LINK * step.failureDetection();
            if (step.now < missedAt) {
                step.wakeBy(missedAt);
            } else if (!member.node().equals(step.self)) {
                missed.add(member.node());
            }
        }
        return missed;
    }

    private static boolean hears(HeartbeatStep step, NodeName voter, SortedSet<NodeName> missed) {
        return !Collections.disjoint(heardBy(step, voter), missed);
    }

    /** Whether a voter that answers hears every node that this one hears. */
    private static boolean isAsWellConnected(HeartbeatStep step, NodeName voter) {
        var own = step.book.heardWithin(step.timings().failureDetection(), step.now);
        var theirs = heardBy(step, voter);
        return !voter.equals(step.self) && !theirs.isEmpty() && theirs.containsAll(own);
    }

    private static List<NodeName> heardBy(HeartbeatStep step, NodeName voter) {
        return step.contact.hears(voter, step.now - step.failureDetection());
    }

    /** Handles a transfer request. Skips a voter that hears fewer nodes: it would have to transfer again. */
    static void handOver(HeartbeatStep step, NodeName to) {
        if (isAsWellConnected(step, to)) {
            step.effects.add(new HeartbeatEffect.HandOver(to, "a transfer was requested"));
        }
    }
}
