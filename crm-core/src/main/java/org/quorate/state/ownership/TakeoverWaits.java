package org.quorate.state.ownership;

import static org.quorate.model.text.Durations.longer;

import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.model.Claim;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.options.QuorumLoss;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.PossibleOwner;
import org.quorate.state.RuleChange;
import org.quorate.state.Wait;
import org.quorate.state.work.Work.Run;

/** Computes how long a takeover must wait for a possible owner (docs/design/leases.md). */
public final class TakeoverWaits {

    private TakeoverWaits() {}

    /** The wait is endless if nodes keep their resources without quorum, unless fencing is disabled. */
    static Wait takeoverWait(ClusterState state) {
        return isKept(state) && OptionCatalog.isOn(state.configuration(), "fencing-enabled")
                ? Wait.endless()
                : Wait.of(Owners.timings(state.configuration()).takeoverWait());
    }

    private static boolean isKept(ClusterState state) {
        var policy = QuorumLoss.of(state.configuration());
        return policy.isKeeping()
                || (policy.needsFencing() && RuleChange.CLONES.isInForce(state));
    }

    /** The wait is endless for an at-least-one resource, because neither lease nor guardian ends it. */
    public static Wait takeoverWait(ClusterState state, ResourceId resource) {
        return Claims.isExclusive(state, resource) ? takeoverWait(state) : Wait.endless();
    }

    /** Without graces, an incarnation that has found a resource may use any timing since it joined. */
    static Wait holdOf(ClusterState state, Run run) {
        var now = takeoverWait(state, run.resource());
        var node = state.nodes().get(run.node());
        var has = state.resource(run.resource()).owners().stream()
                .anyMatch(owner -> owner.is(run.node(), run.incarnation()));
        return node == null || has ? now : now.orLonger(node.longestHold());
    }

    /**
     * Updates the waits after a configuration change. If owners may now hold resources longer, a takeover
     * must wait longer too. A wait never shrinks, because it is unknown when an owner learns of the change.
     * For the same reason a change of exclusivity makes the wait endless.
     */
    public static ClusterState reconfigured(ClusterState before, ClusterState after) {
        var changed = Owners.after(after, (id, owner) -> Optional.of(isClaimedOtherwise(before, after, id)
                ? new OwnerMachine.Unclaimed()
                : new OwnerMachine.WaitChanged(
                        owner.takeoverWait().orLonger(wait(before, after, id, owner)))));
        var hold = addsAtMostOne(before, after) ? Wait.endless() : takeoverWait(after);
        var nodes = new TreeMap<>(after.nodes());
        nodes.replaceAll((_, node) -> node.isMember() ? node.holdingUpTo(hold) : node);
        return changed.withNodes(nodes);
    }

    /**
     * Whether the resource became part of a clone, where a start makes no owner. {@code UnsafeEdits} refuses
     * the reverse change, and a change of the kind of clone, while the resource runs.
     */
    private static boolean isClaimedOtherwise(ClusterState before, ClusterState after, ResourceId id) {
        return after.configuration().primitive(id).isPresent()
                && Claim.of(before.configuration(), id) != Claim.of(after.configuration(), id);
    }

    private static Wait wait(ClusterState before, ClusterState after, ResourceId id,
            PossibleOwner owner) {
        var wait = takeoverWait(after);
        if (owner.isLost()) {
            return isKept(before) && wait.isEndless() ? wait : owner.takeoverWait();
        }
        if (Claims.isExclusive(before, id) != Claims.isExclusive(after, id)) {
            return Wait.endless();
        }
        var node = after.nodes().get(owner.node());
        return node != null && node.presence() == NodeStatus.Presence.RESTARTING
                ? owner.takeoverWait().plus(growth(takeoverWait(before), wait))
                : wait;
    }

    private static Wait growth(Wait before, Wait after) {
        return switch (before) {
            case Wait.Endless _ -> Wait.of(Duration.ZERO);
            case Wait.For(var length) -> after.limit()
                    .map(limit -> Wait.of(longer(Duration.ZERO, limit.minus(length)))).orElse(Wait.endless());
        };
    }

    /** Whether any resource has become at-most-one. */
    private static boolean addsAtMostOne(ClusterState before, ClusterState after) {
        return after.configuration().instances().stream().map(Resource.Primitive::id)
                .anyMatch(id -> !Claims.isExclusive(before, id) && Claims.isExclusive(after, id));
    }

    /** Extends the waits for all resources of that incarnation by the window. */
    static ClusterState prolonged(ClusterState state, NodeName node, Incarnation incarnation,
            Duration window) {
        var more = Wait.of(Timings.withDrift(window));
        return Owners.after(state, (_, owner) -> owner.is(node, incarnation)
                ? Optional.of(new OwnerMachine.WaitChanged(owner.takeoverWait().plus(more)))
                : Optional.empty());
    }
}
