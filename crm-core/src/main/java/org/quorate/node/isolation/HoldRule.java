package org.quorate.node.isolation;

import static org.quorate.node.isolation.Hold.NEVER;

import java.util.Comparator;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.model.options.QuorumLoss;
import org.quorate.node.isolation.Hold.Holding;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Terms;
import org.quorate.state.ownership.Claims;
import org.quorate.state.work.Work.Task;

/**
 * Chooses the terms of a member's holds (docs/design/terms.md). With graces they follow the terms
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

    public HoldTerms terms(ResourceId id) {
        var holding = held.holding(id);
        if (holding == Holding.INSTANCE) {
            return HoldTerms.SHARED;
        }
        var owner = cluster.resource(id).owners().stream().filter(one -> one.node().equals(held.node()))
                .max(Comparator.comparing(PossibleOwner::incarnation));
        var terms = owner.flatMap(one -> one.terms().newest());
        if (terms.isPresent()) {
            return onTerms(id, holding, terms.get());
        }
        boolean isKept = cluster.hasGraces()
                ? owner.map(PossibleOwner::requiresFencing).orElse(true)
                : !Claims.isExclusive(cluster, id) || QuorumLoss.of(cluster.configuration()).isKeeping();
        return isKept
                ? HoldTerms.kept(holding)
                : strict(holding, traits.isolation());
    }

    /**
     * A live migration has no grace. One that went on after the loss of a node could arrive on a target that
     * has since reported the resource stopped.
     */
    private HoldTerms onTerms(ResourceId id, Holding holding, Terms terms) {
        var offsets = times.of(terms, traits.resetTakes());
        if (migrating.contains(id) && terms.guard().stopsWithoutLease()) {
            return new HoldTerms(terms.guard() == Guard.WATCHDOG ? Guard.WATCHDOG : Guard.STOP, holding,
                    times.strict(offsets.reset()));
        }
        return new HoldTerms(terms.guard() == Guard.PAUSE && !mayBeResumed(id) ? Guard.STOP : terms.guard(),
                holding, offsets);
    }

    /**
     * A resume runs the start of an address, and asks no other owner. So nothing is paused that has failed,
     * is being stopped, or may be on another node too.
     */
    private boolean mayBeResumed(ResourceId id) {
        var activity = held.activity(id);
        return !unpausable.contains(id) && !stopping.contains(id) && !(activity instanceof Activity.Failing)
                && !(activity instanceof Activity.StopFailed)
                && !held.mayBeElsewhere(id);
    }

    /** The terms of a cluster without graces. */
    private HoldTerms strict(Holding holding, NodeStatus.Isolation isolation) {
        return isolation == NodeStatus.Isolation.WATCHDOG
                ? new HoldTerms(Guard.WATCHDOG, holding, times.strict(0))
                : new HoldTerms(Guard.STOP, holding, times.strict(NEVER));
    }

    /**
     * The holds behind the one deadline of an earlier release. The log knows what that daemon may have run.
     */
    public SortedMap<ResourceId, Hold> unlisted(long deadline) {
        var holds = new TreeMap<ResourceId, Hold>();
        cluster.resources().forEach((id, status) -> status.owners().stream()
                .filter(owner -> owner.node().equals(held.node()) && Claims.isExclusive(cluster, id))
                .forEach(owner -> holds.put(id,
                        Hold.leftOver(strict(claimed(id), owner.isolation()), deadline))));
        return holds;
    }

    private Holding claimed(ResourceId id) {
        return Claim.of(cluster.configuration(), id) == Claim.PROMOTE ? Holding.PROMOTION : held.holding(id);
    }
}
