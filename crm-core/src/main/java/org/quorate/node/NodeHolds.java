package org.quorate.node;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.HoldMachine;
import org.quorate.state.Frozen;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;

/**
 * What this node holds. Unlike its actions, this outlasts an incarnation.
 *
 * @param base the anchor of the holds that follow the lease; {@link GuardOrders#NO_BASE} outside the cluster
 * @param parameters the parameters with which earlier incarnations started what is held over
 * @param runningOn the actions of earlier incarnations that may still run
 * @param examined the last examination of the terms
 */
public record NodeHolds(long base, SortedMap<ResourceId, Hold> all,
        SortedMap<ResourceId, SortedMap<String, String>> parameters,
        SortedMap<ActionId, Work.Run> runningOn,
        Examination examined) {

    static final NodeHolds NONE = new NodeHolds(GuardOrders.NO_BASE, new TreeMap<>(), new TreeMap<>(),
            new TreeMap<>(), new Examination.None());

    public NodeHolds {
        all = Frozen.of(all);
        parameters = Frozen.of(parameters);
        runningOn = Frozen.of(runningOn);
    }

    Optional<Hold> of(ResourceId id) {
        return Optional.ofNullable(all.get(id));
    }

    /** The base is left out unless a deadline needs it, so that a renewal need not wake the guardian. */
    GuardOrders orders() {
        boolean isNeeded = all.values().stream()
                .anyMatch(hold -> hold.followsLease() && hold.guard().hasDeadline());
        return new GuardOrders(isNeeded ? base : GuardOrders.NO_BASE, all);
    }

    /** Whether a release, or a stop or demote of an earlier incarnation, has not ended yet. */
    boolean isReleasing() {
        return runningOn.values().stream().anyMatch(Work.Run::bringsDown) || all.values().stream()
                .anyMatch(hold -> hold.stage().isReleasing());
    }

    /** Whether this incarnation has paused a resource that does not run again yet. */
    boolean isPausing() {
        return all.values().stream().anyMatch(hold -> !hold.isHeldOver()
                && hold.stage() != Hold.Stage.RUNNING && !hold.stage().isEnding());
    }

    NodeHolds ended(ActionId action) {
        if (!runningOn.containsKey(action)) {
            return this;
        }
        var others = new TreeMap<>(runningOn);
        others.remove(action);
        return new NodeHolds(base, all, parameters, others, examined);
    }

    NodeHolds with(SortedMap<ResourceId, Hold> changed) {
        if (changed.equals(all)) {
            return this;
        }
        var keptParameters = new TreeMap<>(parameters);
        keptParameters.keySet().retainAll(changed.keySet());
        var keptActions = new TreeMap<>(runningOn);
        keptActions.values()
                .removeIf(run -> Optional.ofNullable(changed.get(run.resource())).filter(Hold::isHeldOver)
                        .isEmpty());
        return new NodeHolds(base, changed, keptParameters, keptActions, examined);
    }

    NodeHolds with(ResourceId id, Hold hold) {
        var changed = new TreeMap<>(all);
        changed.put(id, hold);
        return with(changed);
    }

    NodeHolds after(SortedMap<ResourceId, HoldMachine.Next> changes) {
        if (changes.isEmpty()) {
            return this;
        }
        var changed = new TreeMap<>(all);
        changes.forEach((id, next) -> next.hold().ifPresentOrElse(hold -> changed.put(id, hold),
                () -> changed.remove(id)));
        return with(changed);
    }

    NodeHolds at(long changed) {
        return new NodeHolds(changed, all, parameters, runningOn, examined);
    }

    NodeHolds examining(Examination changed) {
        return new NodeHolds(base, all, parameters, runningOn, changed);
    }
}
