package org.quorate.node.isolation;

import static org.quorate.node.isolation.Hold.NEVER;

import java.util.Comparator;
import java.util.Set;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.Hold.Holding;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Terms;
import org.quorate.state.work.Work.Task;

/**
 * Chooses the terms of a member's holds (docs/design/terms.md). They follow the terms that the
 * log has stored, never the configuration.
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
        // What was started before the cluster had graces has only a takeover wait, until it is examined.
        return owner.map(PossibleOwner::requiresFencing).orElse(true)
                ? HoldTerms.kept(holding)
                : withoutGrace(holding);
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

    private HoldTerms withoutGrace(Holding holding) {
        return traits.isolation() == NodeStatus.Isolation.WATCHDOG
                ? new HoldTerms(Guard.WATCHDOG, holding, times.strict(0))
                : new HoldTerms(Guard.STOP, holding, times.strict(NEVER));
    }
}
