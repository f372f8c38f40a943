package org.quorate.node.isolation;

import static org.quorate.node.isolation.Hold.NEVER;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.Claim;
import org.quorate.model.QuorumLoss;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.Hold.Follows;
import org.quorate.node.isolation.Hold.Holding;
import org.quorate.node.isolation.Hold.Offsets;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.state.Activity;
import org.quorate.state.Claims;
import org.quorate.state.ClusterState;
import org.quorate.state.Graces;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus;
import org.quorate.state.OtherOwner;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Terms;
import org.quorate.state.Work.Task;

/**
 * Computes the holds of a member from its state (docs/design/terms.md). With graces they follow the terms
 * that the log has stored, never the configuration.
 */
public final class HoldRule {

    private final HeldResources held;
    private final ClusterState cluster;
    private final NodeStatus.Traits traits;
    private final Set<ResourceId> unpausable;
    private final IsolationTimes times;
    private final Set<ResourceId> migrating;
    private final Set<ResourceId> stopping;

    /** The {@code unpausable} resources are stopped although their terms allow a pause. */
    public HoldRule(HeldResources held, NodeStatus.Traits traits, Set<ResourceId> unpausable) {
        this.held = held;
        this.traits = traits;
        this.unpausable = unpausable;
        cluster = held.cluster();
        times = new IsolationTimes(cluster.configuration());
        stopping = held.pending(Task.STOP);
        migrating = held.pending(run -> run.task() == Task.MIGRATE_TO || run.task() == Task.MIGRATE_FROM);
    }

    /** The holds that follow from the state and the last holds. */
    public SortedMap<ResourceId, Hold> after(SortedMap<ResourceId, Hold> before) {
        var holds = new TreeMap<ResourceId, Hold>();
        for (var id : held.here()) {
            var last = before.get(id);
            holds.put(id, hold(id, last == null || last.isHeldOver() ? Stage.RUNNING : last.stage()));
        }
        before.forEach((id, hold) -> {
            if (hold.isHeldOver()) {
                heldOver(id, hold).ifPresent(resolved -> holds.put(id, resolved));
            }
        });
        return holds;
    }

    /**
     * A hold of an earlier incarnation keeps its deadlines until the log gives the resource back. From the
     * moment that the node has found it, the new lease limits them too: a takeover may count from either.
     *
     * @return empty if nothing is held over any more
     */
    private Optional<Hold> heldOver(ResourceId id, Hold hold) {
        var status = cluster.resource(id);
        var activity = status.on(held.node()).activity();
        boolean isOwner = status.owners().stream()
                .anyMatch(owner -> owner.is(held.node(), held.incarnation()));
        if (hold.stage() == Stage.RELEASING || hold.stage() == Stage.KILLED) {
            boolean hasTimeAgain = hold.stage() == Stage.RELEASING && hold.guard().hasDeadline() && isOwner
                    && isGivenBack(id, hold, activity);
            return Optional.of(hasTimeAgain ? hold(id, Stage.RELEASING) : hold);
        }
        boolean isKnown = !(activity instanceof Activity.Unknown);
        if (isOwner && isGivenBack(id, hold, activity)) {
            return Optional.of(hold(id, hold.stage() == Stage.RELEASED ? Stage.RUNNING : hold.stage()));
        }
        if (held.wasSeenStopped(id) || (isKnown && hold.holding() == Holding.INSTANCE)
                || (isKnown && !isOwner && hold.stage() != Stage.PAUSED)
                || (hold.stage() == Stage.RELEASED && cluster.definition(id).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(held.started().contains(id) ? hold.anchored(hold.cap(), Follows.LEASE) : hold);
    }

    private boolean isGivenBack(ResourceId id, Hold hold, Activity activity) {
        return switch (hold.stage()) {
            case PAUSING, PAUSED, RESUMING ->
                (activity instanceof Activity.Active || isReportForgotten(id, hold, activity))
                        && !OtherOwner.isAnyElsewhere(cluster, id, held.node());
            case RUNNING, RELEASING, KILLED, RELEASED ->
                !hold.guard().hasDeadline() || !OtherOwner.isAnyElsewhere(cluster, id, held.node());
        };
    }

    /**
     * Whether a refresh has erased this incarnation's report, and another would give the resource back. That
     * probe cannot be awaited: it may follow a monitor, which does not run in a pause.
     */
    private boolean isReportForgotten(ResourceId id, Hold hold, Activity activity) {
        return activity instanceof Activity.Unknown && hold.follows() == Follows.LEASE
                && Graces.mayGiveBack(cluster, id, held.node());
    }

    /** Whether a resource that is held over can never be given back, so that the node must release it. */
    public static boolean isGivenAway(HeldResources held, ResourceId id, Hold hold) {
        if (!hold.isHeldOver() || hold.holding() == Holding.INSTANCE || hold.guard() == Guard.UNMANAGED) {
            return false;
        }
        var status = held.cluster().resource(id);
        boolean mayGiveBack = Graces.mayGiveBack(held.cluster(), id, held.node());
        return switch (hold.stage()) {
            case PAUSED -> !mayGiveBack || (hold.follows() == Follows.LEASE
                    && (status.on(held.node()).activity() instanceof Activity.Failing
                            || blocksItsMove(held, id)));
            case RUNNING -> !mayGiveBack && !status.owners().isEmpty() && !held.isLeftAlone(id);
            case PAUSING, RESUMING, RELEASING, KILLED, RELEASED -> false;
        };
    }

    /**
     * A node whose log lags may skip the state that gave a paused resource back, and next see its move. It
     * may then not resume it, while the stop waits for a monitor or the like, which does not run in a pause.
     */
    private static boolean blocksItsMove(HeldResources held, ResourceId id) {
        return OtherOwner.isAnyElsewhere(held.cluster(), id, held.node())
                && held.pending(Task.STOP).contains(id)
                && held.pending(run -> !run.isProbe() && run.task() != Task.STOP).contains(id);
    }

    private Hold hold(ResourceId id, Stage stage) {
        var holding = held.holding(id);
        if (holding == Holding.INSTANCE) {
            return hold(Guard.KEEP, holding, stage, Offsets.NONE);
        }
        var owner = cluster.resource(id).owners().stream().filter(one -> one.node().equals(held.node()))
                .max(Comparator.comparing(PossibleOwner::incarnation));
        var terms = owner.flatMap(one -> one.terms().newest());
        if (terms.isPresent()) {
            return onTerms(id, holding, stage, terms.get());
        }
        boolean isKept = cluster.hasGraces()
                ? owner.map(PossibleOwner::requiresFencing).orElse(true)
                : !Claims.isExclusive(cluster, id) || QuorumLoss.of(cluster.configuration()).isKeeping();
        return isKept
                ? hold(Guard.KEEP, holding, stage, Offsets.NONE)
                : strict(holding, stage, traits.isolation());
    }

    /**
     * A live migration has no grace. One that went on after the loss of a node could arrive on a target that
     * has since reported the resource stopped.
     */
    private Hold onTerms(ResourceId id, Holding holding, Stage stage, Terms terms) {
        var offsets = times.of(terms, traits.resetTakes());
        if (migrating.contains(id) && terms.guard().compareTo(Guard.FENCING) <= 0) {
            return hold(terms.guard() == Guard.WATCHDOG ? Guard.WATCHDOG : Guard.STOP, holding, stage,
                    times.strict(offsets.reset()));
        }
        return hold(terms.guard() == Guard.PAUSE && !mayBeResumed(id) ? Guard.STOP : terms.guard(),
                holding, stage, offsets);
    }

    /**
     * A resume runs the start of an address, and asks no other owner. So nothing is paused that has failed,
     * is being stopped, or may be on another node too.
     */
    private boolean mayBeResumed(ResourceId id) {
        var activity = cluster.resource(id).on(held.node()).activity();
        return !unpausable.contains(id) && !stopping.contains(id) && !(activity instanceof Activity.Failing)
                && !(activity instanceof Activity.StopFailed)
                && !OtherOwner.isAnyElsewhere(cluster, id, held.node());
    }

    /** The hold of a cluster without graces. */
    private Hold strict(Holding holding, Stage stage, NodeStatus.Isolation isolation) {
        return isolation == NodeStatus.Isolation.WATCHDOG
                ? hold(Guard.WATCHDOG, holding, stage, times.strict(0))
                : hold(Guard.STOP, holding, stage, times.strict(NEVER));
    }

    private static Hold hold(Guard guard, Holding holding, Stage stage, Offsets offsets) {
        return new Hold(guard, holding, stage, NEVER, Follows.LEASE, offsets);
    }

    /**
     * The holds behind the one deadline of an earlier release. The log knows what that daemon may have run.
     */
    public SortedMap<ResourceId, Hold> unlisted(long deadline) {
        var holds = new TreeMap<ResourceId, Hold>();
        cluster.resources().forEach((id, status) -> status.owners().stream()
                .filter(owner -> owner.node().equals(held.node()) && Claims.isExclusive(cluster, id))
                .forEach(owner -> holds.put(id, strict(
                        Claim.of(cluster.configuration(), id) == Claim.PROMOTE
                                ? Holding.PROMOTION
                                : held.holding(id),
                        Stage.RUNNING, owner.isolation()).anchored(deadline, Follows.NOTHING))));
        return holds;
    }
}
