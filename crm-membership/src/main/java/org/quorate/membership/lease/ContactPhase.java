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
        long patience = step.leaderTimings().failureDetection().toNanos();
        if (step.now - last < patience) {
            step.wakeBy(last + patience);
            return;
        }
        var silence = Duration.ofNanos(step.now - asOf);
        step.detector = step.detector.gaveUp(step.now);
        step.effects.add(new HeartbeatEffect.Resign("no majority of voters has answered for "
                + silence.toMillis() + " ms"));
        step.tell(new MembershipEvent.ContactLost(silence));
    }

    /**
     * Hands leadership to a voter that hears a node which this one does not. That node gets no entries from
     * here, and cannot join again if it was lost. The voter must also hear every node that this one hears, so
     * leadership cannot bounce between two nodes.
     */
    private static void leaveBadLink(HeartbeatStep step) {
        step.contact = step.contact.missing(missedSince(step));
        var missed = behindBadLinks(step);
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

    private static Readings<NodeName> missedSince(HeartbeatStep step) {
        var since = Readings.<NodeName>empty();
        for (var node : step.standings().voters()) {
            if (isHeardOnlyByOthers(step, node)) {
                since = since.with(node,
                        Math.max(step.detector.since(), step.contact.missedSince().get(node, step.now)));
            }
        }
        return since;
    }

    /** That a voter hears itself says nothing about its links. */
    private static boolean isHeardOnlyByOthers(HeartbeatStep step, NodeName node) {
        return !node.equals(step.self)
                && step.book.silentFor(new Owner(node, Incarnation.NONE), step.now) >= step.failureDetection()
                && step.standings().voters().stream().anyMatch(voter -> !voter.equals(step.self)
                        && !voter.equals(node) && heardBy(step, voter).contains(node));
    }

    /** The nodes that only others have heard for D. One that returns may reach another voter a bit sooner. */
    private static SortedSet<NodeName> behindBadLinks(HeartbeatStep step) {
        var since = step.contact.missedSince();
        var missed = new TreeSet<NodeName>();
        for (int place = 0; place < since.size(); place++) {
            long badAt = since.valueAt(place) + step.failureDetection();
            if (step.now < badAt) {
                step.wakeBy(badAt);
            } else {
                missed.add(since.keyAt(place));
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
