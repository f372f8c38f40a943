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

    /** The longest interval between two requests of a node that no majority answers. */
    private static final Duration SEARCH_EVERY = Duration.ofMillis(100);

    private LeasePhase() {}

    static void renew(HeartbeatStep step) {
        step.nextRenewAt = step.now
                + (step.hasContact() ? step.period() : Math.min(step.period(), SEARCH_EVERY.toNanos()));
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
        step.nextRenewAt = step.now;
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
        step.applied = step.applied.with(standings);
        step.holder = step.holder.afterVoterChange(list, step.standings().list());
        step.takeovers = TakeoverPhase.afterVoterChange(step, list);
        if (step.standings().of(me) == Standing.LOST && !me.incarnation().equals(Incarnation.NONE)) {
            step.holder = step.holder.with(step.holder.holding().lost());
        }
        boolean joined = before != Standing.MEMBER && step.standings().of(me) == Standing.MEMBER;
        if (joined || !step.timings().equals(timings)) {
            step.nextRenewAt = step.now;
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
        step.wakeBy(step.nextRenewAt);
    }
}
