package org.quorate.node;

import java.util.List;
import java.util.Optional;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.LeaseClock;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.NodeController.Pace;
import org.quorate.node.NodeController.Step;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;

/** Spares a quiet node the search for work at each renewal of its lease, which comes ten times a second. */
final class Renewals {

    private Renewals() {}

    /** An action that waits has no timer. Renewals make the node look at it again. */
    static Pace pace(NodeStep step, List<NodeEvent> events, List<NodeEffect> effects) {
        if (!(step.state.phase() instanceof Phase.In(_, var intent)) || !step.holdsLease()
                || step.hasWaitingActions || !step.state.graces().timers().isEmpty()) {
            return Pace.BUSY;
        }
        if (effects.isEmpty() || !(effects.getLast() instanceof NodeEffect.WakeAt)) {
            return step.holds().orders().base() == GuardOrders.NO_BASE ? Pace.AT_REST : Pace.BUSY;
        }
        boolean hasOnlyPostponed = isOneRenewal(events) && effects.size() == 2
                && effects.getFirst() instanceof NodeEffect.Instruct(var orders)
                && orders.base() != GuardOrders.NO_BASE;
        return hasOnlyPostponed && intent == Intent.STAY && !step.hasMoreToDo
                && step.state.outbox().open().isEmpty() && step.state.outbox().retryAt().isEmpty()
                && step.holds().all().values().stream().allMatch(Renewals::movesWithTheLease)
                        ? Pace.STEADY
                        : Pace.BUSY;
    }

    private static boolean isOneRenewal(List<NodeEvent> events) {
        return events.size() == 1 && events.getFirst() instanceof NodeEvent.LeaseHeld;
    }

    private static boolean movesWithTheLease(Hold hold) {
        return hold.stage() == Hold.Stage.RUNNING && hold.follows() == Hold.Follows.LEASE
                && !hold.isHeldOver();
    }

    /** The last step again, with its times later. Empty unless that is all that a full step would do. */
    static Optional<Step> postponed(Step last, List<NodeEvent> events, Now now) {
        if (last.pace() != Pace.STEADY || events.size() != 1
                || !(events.getFirst() instanceof NodeEvent.LeaseHeld(var mine, var until, var length))
                || !(last.effects().getLast() instanceof NodeEffect.WakeAt(var wake))) {
            return Optional.empty();
        }
        var lease = last.state().lease();
        long later = until - lease.untilBootNanos();
        boolean isAsLong = lease.asOfBootNanos() + length.toNanos() == lease.untilBootNanos();
        if (!mine.equals(lease.mine()) || !isAsLong || later <= 0
                || now.bootNanos() >= Math.min(wake, lease.untilBootNanos())) {
            return Optional.empty();
        }
        var holds = last.state().holds().at(last.state().holds().base() + later);
        var state = last.state().withLease(new LeaseClock(mine, until - length.toNanos(), until))
                .withHolds(holds);
        return Optional.of(new Step(state,
                List.of(new NodeEffect.Instruct(new GuardOrders(holds.base(), holds.all())),
                        new NodeEffect.WakeAt(wake + later)),
                Pace.STEADY));
    }
}
