package org.quorate.membership.lease;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.membership.Incarnation;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;

/** The part of a step in which a leader checks that it is connected well enough to lead. */
final class ContactTurn {

    /** In units of D. If others hear a member and the leader has not for this long, their link is bad. */
    private static final int BAD_LINK = 2;

    /** In units of D. The minimum time between two attempts to give up leadership. */
    private static final int PATIENCE = 4;

    private ContactTurn() {}

    static void settle(HeartbeatStep turn) {
        resignAlone(turn);
        leaveBadLink(turn);
    }

    /** Resigns if too few voters answer. The leader already stopped submitting after L. */
    private static void resignAlone(HeartbeatStep turn) {
        long asOf = Math.max(turn.contact.majorityAsOf(turn.standings()), turn.lookout.since());
        long last = Math.max(asOf, turn.lookout.gaveUpAt());
        if (turn.now - last < turn.failureDetection()) {
            turn.wakeBy(last + turn.failureDetection());
            return;
        }
        var silence = Duration.ofNanos(turn.now - asOf);
        turn.lookout = turn.lookout.gaveUp(turn.now);
        turn.effects.add(new HeartbeatEffect.Resign("no majority of voters has answered for "
                + silence.toMillis() + " ms"));
        turn.tell(new MembershipEvent.ContactLost(silence));
    }

    /**
     * Hands leadership to a voter that hears a member which this node does not. That member is not lost, but
     * it gets no entries from here. The voter must also hear every node that this one hears, so leadership
     * cannot bounce between two nodes.
     */
    private static void leaveBadLink(HeartbeatStep turn) {
        var missed = missed(turn);
        if (missed.isEmpty() || turn.now < turn.lookout.gaveUpAt() + PATIENCE * turn.failureDetection()) {
            return;
        }
        var better = turn.standings().voters().stream()
                .filter(voter -> hearsNoLess(turn, voter) && hears(turn, voter, missed)).findFirst();
        if (better.isPresent()) {
            turn.lookout = turn.lookout.gaveUp(turn.now);
            turn.effects.add(new HeartbeatEffect.HandOver(better.get(),
                    "it hears " + missed + ", which this node does not"));
        }
    }

    private static SortedSet<NodeName> missed(HeartbeatStep turn) {
        var missed = new TreeSet<NodeName>();
        for (var member : turn.lookout.watchedSince().keySet()) {
            long since = Math.max(turn.lookout.since(),
                    turn.book.lastHeardAt(new Owner(member.node(), Incarnation.NONE)));
            long missedAt = since + BAD_LINK * turn.failureDetection();
            if (turn.now < missedAt) {
                turn.wakeBy(missedAt);
            } else if (!member.node().equals(turn.self)) {
                missed.add(member.node());
            }
        }
        return missed;
    }

    private static boolean hears(HeartbeatStep turn, NodeName voter, SortedSet<NodeName> missed) {
        return !Collections.disjoint(heardBy(turn, voter), missed);
    }

    /** Whether a voter that answers hears every node that this one hears. */
    private static boolean hearsNoLess(HeartbeatStep turn, NodeName voter) {
        var own = turn.book.heardWithin(turn.timings().failureDetection(), turn.now);
        var theirs = heardBy(turn, voter);
        return !voter.equals(turn.self) && !theirs.isEmpty() && theirs.containsAll(own);
    }

    private static SortedSet<NodeName> heardBy(HeartbeatStep turn, NodeName voter) {
        return turn.contact.hears(voter, turn.now - turn.failureDetection());
    }

    /** Handles a transfer request. Skips a voter that hears fewer nodes: it would have to transfer again. */
    static void handOver(HeartbeatStep turn, NodeName to) {
        if (hearsNoLess(turn, to)) {
            turn.effects.add(new HeartbeatEffect.HandOver(to, "a transfer was requested"));
        }
    }
}
