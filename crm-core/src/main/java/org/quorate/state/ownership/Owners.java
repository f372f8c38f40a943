package org.quorate.state.ownership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Durations;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.OwnerTerms;
import org.quorate.state.PossibleOwner;
import org.quorate.state.ResourceStatus;
import org.quorate.state.RuleChange;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/** Adds and removes the possible owners of resources (docs/design/leases.md). */
public final class Owners {

    private Owners() {}

    /** The membership timings that follow from {@code failure-detection}, or else from the found one. */
    public static Timings timings(Configuration configuration) {
        return configuration.property("failure-detection").flatMap(Durations::parse)
                .or(configuration::foundDetection).map(Owners::withinLimits).map(Timings::from)
                .orElse(Timings.DEFAULT);
    }

    /** {@link Timings} throws outside these limits, and a log entry must never cause that. */
    private static Duration withinLimits(Duration wanted) {
        return wanted.compareTo(Timings.SHORTEST) < 0
                ? Timings.SHORTEST
                : wanted.compareTo(Timings.LONGEST) > 0 ? Timings.LONGEST : wanted;
    }

    /**
     * The isolation that this incarnation reported. It does not cover an incoming migration, which may arrive
     * before the daemon knows of it or has armed a watchdog.
     */
    public static Isolation isolationOf(ClusterState state, Run run) {
        if (run.task() == Work.Task.MIGRATE_FROM) {
            return Isolation.ARRIVING;
        }
        var node = state.nodes().get(run.node());
        return node != null && node.incarnation().equals(run.incarnation())
                ? isolationOf(state, node)
                : Isolation.NONE;
    }

    /** With graces every watchdog counts, because the terms leave it the time that it takes. */
    public static Isolation isolationOf(ClusterState state, NodeStatus node) {
        return RuleChange.GRACES.isInForce(state) && node.traits().resetTakes().isPositive()
                ? Isolation.WATCHDOG
                : node.traits().isolation();
    }

    /** Applies a successful start or migrate_from. The node's usual isolation now covers the resource. */
    public static ResourceStatus arrived(ClusterState state, Run run, ActionId by) {
        var status = withoutCleared(state, run, by);
        var node = state.nodes().get(run.node());
        return status.withOwners(status.owners().stream()
                .map(owner -> node != null && owner.is(run.node(), run.incarnation())
                        && owner.grantedBy().compareTo(by) <= 0
                                ? covered(state, owner, run, isolationOf(state, node))
                                : owner)
                .toList());
    }

    /** An earlier escape says nothing of this instance, and an arrival may have been restarted by hand. */
    private static PossibleOwner covered(ClusterState state, PossibleOwner owner, Run by, Isolation usual) {
        boolean isUnproved = owner.isolation().lacksKill()
                || (owner.isArriving() && by.task() == Work.Task.START);
        if (RuleChange.GRACES.isInForce(state) && isUnproved && usual != Isolation.NONE) {
            return owner.isolatedBy(usual).on(OwnerTerms.waiting(PossibleOwner.FOR_EVER));
        }
        return owner.isArriving() ? owner.isolatedBy(usual) : owner;
    }

    /** Adds an owner, or renews the grant of the same incarnation; never shortens its wait. */
    public static ResourceStatus granted(ResourceStatus status, PossibleOwner owner) {
        var owners = new ArrayList<PossibleOwner>();
        var grant = owner;
        for (var known : status.owners()) {
            if (known.is(owner.node(), owner.incarnation())) {
                grant = renewed(known, owner, known.laterGrant(owner));
            } else {
                owners.add(known);
            }
        }
        owners.add(grant);
        return status.withOwners(owners);
    }

    /**
     * Terms with graces follow the state by themselves, so a further grant leaves them as they are. An owner
     * whose instance had escaped it proves its terms anew after the restart.
     */
    private static PossibleOwner renewed(PossibleOwner known, PossibleOwner again, PossibleOwner merged) {
        if (known.terms().newest().isPresent() && known.isolation().lacksKill()
                && !merged.isolation().lacksKill()) {
            return merged.on(OwnerTerms.waiting(PossibleOwner.FOR_EVER));
        }
        return known.terms().newest().isPresent() && again.terms().newest().isPresent()
                ? merged.on(known.terms())
                : merged.on(known.terms())
                        .waiting(Durations.longer(known.takeoverWait(), again.takeoverWait()));
    }

    /**
     * Grants an adopted claim. The target of a migration stays unprotected, because its daemon may learn of
     * neither the arrival nor this claim.
     */
    public static ResourceStatus adopted(ResourceStatus status, PossibleOwner owner) {
        boolean isArriving = status.owners().stream()
                .anyMatch(known -> known.isolation() == Isolation.ARRIVING
                        && known.is(owner.node(), owner.incarnation()));
        return granted(status, isArriving ? owner.isolatedBy(Isolation.ARRIVING) : owner);
    }

    /** Records a promotion that the cluster did not schedule. */
    public static ResourceStatus promoted(ClusterState state, ResourceId resource, PossibleOwner owner) {
        var status = state.resource(resource);
        return Claims.hasExclusivePromotion(state, resource)
                ? promoted(status, owner)
                : granted(status, owner);
    }

    /** Records the possible promotion of a globally unique instance. The grant of its start is kept. */
    public static ResourceStatus promoted(ResourceStatus status, PossibleOwner promoting) {
        var promotion = new PossibleOwner.Promotion(promoting.grantedBy(), promoting.grantedAt());
        var owner = status.owners().stream()
                .filter(known -> known.is(promoting.node(), promoting.incarnation())).findFirst()
                .map(known -> renewed(known, promoting, known))
                .orElse(promoting);
        return granted(status, owner.with(Optional.of(promotion)));
    }

    /**
     * Applies a stop, demote or probe that showed that the node owns nothing. It ends every earlier grant to
     * that incarnation, except that of a start or promote that may still run.
     */
    public static ResourceStatus released(ClusterState state, Run run, ActionId by) {
        var status = state.resource(run.resource());
        var claims = claimsToCome(state, run);
        if (claims.stream().anyMatch(claim -> claim.compareTo(by) < 0)) {
            return status;
        }
        return status.withOwners(status.owners().stream()
                .filter(owner -> !claims.isEmpty() || !owner.is(run.node(), run.incarnation())
                        || owner.isGrantedAfter(by))
                .map(owner -> owner.is(run.node(), run.incarnation())
                        ? anew(state, run, owner, by).demotedBy(by)
                        : owner)
                .toList());
    }

    /**
     * Applies a demote or probe that showed a globally unique instance unpromoted. It ends every earlier
     * promotion, unless one may still run. The node keeps the instance.
     */
    public static ResourceStatus demoted(ClusterState state, Run run, ActionId by) {
        var status = state.resource(run.resource());
        boolean mayBePromoted = state.progress().transition().with(run.resource()).stream()
                .anyMatch(action -> action.id().compareTo(by) < 0 && !state.progress().hasEnded(action)
                        && action.work() instanceof Run other && other.task() == Work.Task.PROMOTE
                        && other.node().equals(run.node()) && other.incarnation().equals(run.incarnation()));
        return mayBePromoted
                ? status
                : status.withOwners(status.owners().stream()
                        .map(owner -> owner.is(run.node(), run.incarnation()) ? owner.demotedBy(by) : owner)
                        .toList());
    }

    /** After a stop, a later start needs only the takeover wait that was in force at its adoption. */
    private static PossibleOwner anew(ClusterState state, Run run, PossibleOwner owner, ActionId by) {
        return !RuleChange.GRACES.isInForce(state) && owner.grantedBy().compareTo(by) > 0
                && state.position().relevant() <= owner.grantedAt()
                        ? owner.waiting(TakeoverWaits.takeoverWait(state, run.resource()))
                        : Graces.unforfeited(state, owner);
    }

    /** The unfinished claims of that resource and incarnation. */
    private static List<ActionId> claimsToCome(ClusterState state, Run run) {
        var progress = state.progress();
        return progress.transition().with(run.resource()).stream()
                .filter(action -> action.work() instanceof Run other && other.node().equals(run.node())
                        && other.incarnation().equals(run.incarnation()) && !progress.hasEnded(action)
                        && Claims.isMadeBy(state, other))
                .map(Action::id).toList();
    }

    /** Whether any incarnation of the node was granted the resource before that action. */
    public static boolean mayHave(ResourceStatus status, Run run, ActionId before) {
        return status.owners().stream().anyMatch(owner -> owner.node().equals(run.node())
                && (!owner.incarnation().equals(run.incarnation())
                        || owner.grantedBy().compareTo(before) < 0));
    }

    /**
     * Removes lost owners after a successful start or promote. Before the action, its node had the voters
     * confirm that the lost owners were no longer active.
     *
     * <p>That covers at least those lost before the action's first adoption, however often it was carried
     * over. A start that may have run as at-least-one asked nothing, and removes none.
     */
    public static ResourceStatus withoutCleared(ClusterState state, Run run, ActionId claim) {
        var status = state.resource(run.resource());
        var adoptedAt = status.owners().stream()
                .filter(owner -> owner.is(run.node(), run.incarnation()) && owner.grantedBy().equals(claim)
                        && !owner.terms().mayNotHaveAsked())
                .mapToLong(PossibleOwner::grantedAt).findFirst().orElse(0);
        return status.withOwners(status.owners().stream().filter(owner -> !owner.isLost()
                || owner.lostAt() > adoptedAt || owner.is(run.node(), run.incarnation())).toList());
    }

    /**
     * Like {@link #withoutCleared}, for a globally unique clone. It clears the promotions of other instances
     * whose owners were lost by then. Those nodes remain possible owners of their instances.
     */
    public static ClusterState withoutClearedPromotions(ClusterState state, Run run, ActionId claim) {
        if (!Claims.isExclusivePromotion(state, run)) {
            return state;
        }
        long adoptedAt = state.resource(run.resource()).owners().stream()
                .filter(owner -> owner.is(run.node(), run.incarnation()) && !owner.terms().mayNotHaveAsked())
                .flatMap(owner -> owner.promotion().stream())
                .filter(promotion -> promotion.by().equals(claim))
                .mapToLong(PossibleOwner.Promotion::at).findFirst().orElse(0);
        var after = state;
        for (var other : OtherOwner.promoted(state, run.resource())) {
            if (other.owner().isLost() && other.owner().lostAt() <= adoptedAt) {
                var status = after.resource(other.resource());
                after = after.with(other.resource(), status.withOwners(status.owners().stream()
                        .map(owner -> owner.equals(other.owner()) ? owner.with(Optional.empty()) : owner)
                        .toList()));
            }
        }
        return after;
    }

    /** Removes the earlier incarnations of a node, after a later one has checked the resource. */
    public static ResourceStatus withoutEarlier(ResourceStatus status, NodeName node,
            Incarnation incarnation) {
        return status.withOwners(status.owners().stream().filter(
                owner -> !owner.node().equals(node) || owner.incarnation().compareTo(incarnation) >= 0)
                .toList());
    }

    /**
     * Removes the fenced incarnation and all earlier ones. A later one is kept, because it may have started
     * after the fencing.
     */
    public static ClusterState withoutUpTo(ClusterState state, NodeName node, Incarnation incarnation) {
        return everywhere(state, status -> withoutEarlier(status, node,
                new Incarnation(incarnation.value() + 1)));
    }

    /** Removes the ownerships of an incarnation that has left, of what it has seen stopped. */
    static ClusterState left(ClusterState state, NodeName node, Incarnation incarnation) {
        return everywhere(state, status -> {
            boolean isStopped = status.on(node).activity() instanceof Activity.Inactive;
            return status.withOwners(status.owners().stream().filter(owner -> !owner.is(node, incarnation)
                    || (RuleChange.GRACES.isInForce(state) && (!isStopped || owner.isArriving()))).toList());
        });
    }

    /** Removes all incarnations of a node that is known to be off. */
    static ClusterState without(ClusterState state, NodeName node) {
        return everywhere(state, status -> status
                .withOwners(status.owners().stream().filter(owner -> !owner.node().equals(node)).toList()));
    }

    /**
     * Removes the ownerships of a rebooted node, except those of incoming live migrations, which may have
     * arrived since.
     */
    static ClusterState rebooted(ClusterState state, NodeName node) {
        return everywhere(state, status -> status.withOwners(status.owners().stream()
                .filter(owner -> !owner.node().equals(node) || owner.isolation() == Isolation.ARRIVING)
                .toList()));
    }

    public static boolean has(ClusterState state, NodeName node) {
        return state.resources().values().stream()
                .anyMatch(status -> status.owners().stream().anyMatch(owner -> owner.node().equals(node)));
    }

    /** Marks the ownerships of an incarnation as lost at {@code index}. */
    static ClusterState lost(ClusterState state, NodeName node, Incarnation incarnation, long index) {
        return everywhere(state, status -> status.withOwners(status.owners().stream()
                .map(owner -> owner.is(node, incarnation) && !owner.isLost() ? owner.lost(index) : owner)
                .toList()));
    }

    public static ClusterState everywhere(ClusterState state, UnaryOperator<ResourceStatus> change) {
        var changed = new TreeMap<>(state.resources());
        changed.replaceAll((_, status) -> change.apply(status));
        return state.withResources(changed);
    }
}
