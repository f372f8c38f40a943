package org.quorate.node;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Hold.Follows;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.node.isolation.HoldRule;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.ActionId;
import org.quorate.state.Guard;
import org.quorate.state.Work.Run;
import org.quorate.state.Work.Task;

/** Keeps the holds in line with the state, the lease and the node's own actions. */
final class HoldUpdates {

    private HoldUpdates() {}

    /** Recomputes the holds of a member. With thousands of resources a mere renewal must not do that. */
    static void refresh(NodeStep step) {
        if (!(step.state.phase() instanceof Phase.In)) {
            return;
        }
        if (step.takeChange()) {
            var rule = new HoldRule(step.state.holdings(), step.state.self().traits(), unpausable(step));
            if (step.state.self().inheritance() instanceof Inheritance.Unlisted(var deadline)) {
                inherit(step, new GuardOrders(GuardOrders.NO_BASE, rule.unlisted(deadline)), Set.of());
            }
            step.hold(step.holds().with(rule.after(step.holds().all())));
        }
        var lease = step.state.lease();
        if (lease.mine().equals(step.mine()) && lease.untilBootNanos() != Long.MIN_VALUE) {
            step.hold(step.holds().at(step.times().base(lease.untilBootNanos())));
        } else if (step.holds().base() == GuardOrders.NO_BASE) {
            step.hold(step.holds().at(step.times().base(step.now.bootNanos())));
        }
    }

    /** A resource in the middle of an action is stopped, because nobody knows what a thaw would wake. */
    private static Set<ResourceId> unpausable(NodeStep step) {
        if (step.state.self().pausing() == LocalState.Pausing.IMPOSSIBLE) {
            return step.state.holdings().here();
        }
        var busy = new TreeSet<ResourceId>();
        begun(step).values().stream().filter(run -> run.task() != Task.MONITOR)
                .forEach(run -> busy.add(run.resource()));
        return busy;
    }

    /** The operations of this incarnation that have begun and not ended. */
    static SortedMap<ActionId, Run> begun(NodeStep step) {
        var runs = new TreeMap<ActionId, Run>();
        for (var id : step.state.actions().begun()) {
            step.cluster().progress().transition().action(id).ifPresent(action -> {
                if (action.work() instanceof Run run) {
                    runs.put(id, run);
                }
            });
        }
        return runs;
    }

    /** Takes over the holds of the previous daemon, in this daemon's first step. */
    static void inherit(NodeStep step) {
        if (step.state.self().inheritance() instanceof Inheritance.Listed(var orders, var paused)
                && !orders.holds().isEmpty()) {
            inherit(step, orders, paused);
        }
    }

    /** The guardian has enforced the deadlines that have passed. What it has killed is left to the probes. */
    private static void inherit(NodeStep step, GuardOrders orders, Set<ResourceId> paused) {
        long now = step.now.bootNanos();
        var holds = new TreeMap<ResourceId, Hold>();
        orders.holds().forEach((id, written) -> {
            long anchor = written.anchor(orders.base());
            var hold = written.anchored(anchor == Hold.NEVER ? now : anchor, Follows.NOTHING);
            boolean isEnforced = hold.guardianAt(orders.base()) <= now;
            if (paused.contains(id) && !hold.stage().isEnding()) {
                boolean isCertain = isEnforced || hold.stage() == Stage.PAUSED;
                holds.put(id, hold.in(isCertain ? Stage.PAUSED : Stage.PAUSING));
                if (!isCertain) {
                    step.add(new NodeEffect.Pause(id));
                }
            } else if (!isEnforced && (hold.stage() == Stage.RELEASING || hold.stage() == Stage.RUNNING
                    || hold.stage() == Stage.PAUSING || hold.stage() == Stage.RESUMING)) {
                holds.put(id, hold.in(Stage.RUNNING));
            } else if (hold.guard() == Guard.WATCHDOG) {
                holds.put(id, hold.in(Stage.RELEASED));
            }
        });
        step.state = step.state.withoutInheritance();
        step.hold(step.holds().with(holds));
    }

    /** Freezes the deadlines at the end of an incarnation. No later lease moves them. */
    static void holdOver(NodeStep step) {
        refresh(step);
        var before = step.holds();
        long base = Math.min(before.base(), step.times().base(step.now.bootNanos()));
        var holds = new TreeMap<>(before.all());
        holds.replaceAll((_, hold) -> hold.anchored(
                hold.guard().hasDeadline() ? hold.anchor(base) : Math.max(hold.anchor(base), base),
                Follows.NOTHING));
        var parameters = new TreeMap<>(before.parameters());
        parameters.putAll(step.state.actions().started());
        var runningOn = new TreeMap<>(before.runningOn());
        begun(step).forEach((id, run) -> {
            if (!run.isRecurring()) {
                runningOn.put(id, run);
            }
        });
        step.hold(new Custody(GuardOrders.NO_BASE, holds, parameters, runningOn, 0));
    }
}
