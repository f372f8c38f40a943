package org.quorate.membership.lease;

import java.time.Duration;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Lease;
import org.quorate.membership.Lineage;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standing;
import org.quorate.membership.Standings;

/** The part of a step that asks for the lease, holds it and ends it. */
final class LeasePhase {

    /** The longest interval between two requests of a node that no majority has answered for D. */
    private static final Duration SEARCH_EVERY = Duration.ofMillis(100);

    private LeasePhase() {}

    /**
     * When the next Renew is due: a period after the last one that a majority has answered. Until a later one
     * is answered it is repeated, so that a lost datagram costs only a small part of the lease.
     */
    static long renewalDue(HeartbeatStep step) {
        long answeredAsOf = answeredAsOf(step);
        boolean isCutOff = answeredAsOf <= step.renewedAt - step.failureDetection();
        return isCutOff
                ? step.renewedAt + Math.min(step.period(), SEARCH_EVERY.toNanos())
                : Math.max(answeredAsOf + step.period(),
                        step.renewedAt + step.timings().renewAgain().toNanos());
    }

    /** For a node that has just had a lease, only the answers that extend it count. */
    private static long answeredAsOf(HeartbeatStep step) {
        long leaseAsOf = step.holder.until(step.standings(), Duration.ZERO);
        return leaseAsOf > step.now - step.failureDetection()
                ? leaseAsOf
                : step.contact.majorityAsOf(step.standings());
    }

    static void renew(HeartbeatStep step) {
        step.renewedAt = step.now;
        var hearing = step.contact.hearing(step.self, step.standings(), step.timings().lease(), step.now);
        step.sendToVoters(new Message.Renew(step.holder.holding().mine(), step.now, step.applied.index(),
                hearing));
        if (step.standings().lineage().epoch() != Lineage.FIRST) {
            // Two sole voters would never learn of each other otherwise, nor a leader of who is back.
            var greeting = new Message.Renew(Incarnation.NONE, step.now, step.applied.index(), hearing);
            step.standings().awaited().forEach(node -> step.send(node, greeting));
        }
    }

    static void take(HeartbeatStep step, NodeName voter, Message.Answer answer) {
        boolean hadContact = step.hasContact();
        step.contact = step.contact.answered(voter, answer, step.now);
        if (!hadContact && step.hasContact()) {
            step.contact = step.contact.regained(step.now);
        }
        if (answer.sentAt() <= step.now) {
            step.holder = step.holder.with(step.holder.holding().answered(voter, answer, step.standings()));
        }
    }

    static void take(HeartbeatStep step, Incarnation mine) {
        if (mine.equals(step.holder.holding().mine())) {
            return;
        }
        if (step.holder.isHeld()) {
            step.tell(new MembershipEvent.LeaseEnded(step.holder.holding().mine(),
                    "this node took incarnation " + mine));
        }
        step.holder = Holder.of(LeaseHolding.of(mine));
        step.renewsEarly = true;
    }

    /**
     * Applies new standings. The node renews at once if it has just become a member or the timings have
     * changed. On the old schedule it might renew only after the new failure detection has expired. If the
     * log declares the node lost, that takes effect without a voter's answer.
     */
    static void take(HeartbeatStep step, Standings standings) {
        var me = new Owner(step.self, step.holder.holding().mine());
        var before = step.standings().of(me);
        var list = step.standings().list();
        var timings = step.timings();
        var position = step.applied;
        step.applied = position.with(standings);
        if (step.standings().votersVersion() != list.version()) {
            step.book = step.book.naming(FormerList.after(position, step.standings(), step.self, step.now));
        }
        if (list.names().size() == 1 && step.standings().voters().size() > 1) {
            // A sole leader has never asked its new voter, so it waits D for an answer before it resigns.
            step.detector = step.detector.gaveUp(step.now);
        }
        step.holder = step.holder.afterVoterChange(list, step.standings().list());
        step.takeovers = TakeoverPhase.afterVoterChange(step, list);
        if (step.standings().of(me) == Standing.LOST && !me.incarnation().equals(Incarnation.NONE)) {
            step.holder = step.holder.with(step.holder.holding().lost());
        }
        boolean joined = before != Standing.MEMBER && step.standings().of(me) == Standing.MEMBER;
        if (joined || !step.timings().equals(timings)) {
            step.renewsEarly = true;
        }
    }

    /** Reports changes of the lease since the last report. */
    static void settle(HeartbeatStep step) {
        var holder = step.holder;
        var holding = holder.holding();
        var lease = step.timings().lease();
        long until = holder.until(step.standings(), lease);
        boolean held = until != Lease.NONE && step.now < until;
        if (held && until != holder.reportedUntil()) {
            step.tell(new MembershipEvent.LeaseHeld(holding.mine(), until, lease));
        } else if (!held && holder.isHeld()) {
            step.tell(new MembershipEvent.LeaseEnded(holding.mine(), holding.isLost()
                    ? "a voter says that this node was declared lost"
                    : "no majority of voters has confirmed this node for "
                            + lease.toMillis() + " ms"));
        }
        if (holding.isLost() && !holder.reportedLost()) {
            step.tell(new MembershipEvent.DeclaredLost(holding.mine()));
        }
        step.holder = held ? holder.told(until, lease) : holder.withoutReportedLease();
        if (held) {
            step.wakeBy(until);
        }
        step.wakeBy(renewalDue(step));
    }
}
