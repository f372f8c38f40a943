package org.quorate.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.model.Claim;
import org.quorate.model.Configuration;
import org.quorate.model.Durations;
import org.quorate.model.OptionCatalog;
import org.quorate.model.QuorumLoss;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.Work.Run;

/** The bookkeeping of possible owners (design: "Taking over"). */
public final class Owners {

    private Owners() {}

    /** The times of membership that the configuration asks for: option {@code failure-detection}. */
    public static Timings timings(Configuration configuration) {
        return configuration.property("failure-detection").flatMap(Durations::parse)
                .map(Owners::withinLimits).map(Timings::from).orElse(Timings.DEFAULT);
    }

    /** Beyond these {@link Timings} refuses; an entry of the log must not make that fail. */
    private static Duration withinLimits(Duration wanted) {
        return wanted.compareTo(Timings.SHORTEST) < 0
                ? Timings.SHORTEST
                : wanted.compareTo(Timings.LONGEST) > 0 ? Timings.LONGEST : wanted;
    }

    /** For ever where nodes without quorum keep their resources; but not where nobody is to be fenced. */
    static Duration takeoverWait(ClusterState state) {
        return isKept(state) && OptionCatalog.isOn(state.configuration(), "fencing-enabled")
                ? Owner.FOR_EVER
                : timings(state.configuration()).takeoverWait();
    }

    private static boolean isKept(ClusterState state) {
        var policy = QuorumLoss.of(state.configuration());
        return policy.isKeeping()
                || (policy.needsFencing() && FeatureLevel.of(state) >= FeatureLevel.CLONES);
    }

    /** For ever for what its node keeps whatever happens: no lease ends it, and no guardian. */
    static Duration takeoverWait(ClusterState state, ResourceId resource) {
        return Claims.isSole(state, resource) ? takeoverWait(state) : Owner.FOR_EVER;
    }

    /** What an incarnation that found a resource running may hold it for; it knows what held as it joined. */
    static Duration holdOf(ClusterState state, Run run) {
        var now = takeoverWait(state, run.resource());
        var node = state.nodes().get(run.node());
        var has = state.resource(run.resource()).owners().stream()
                .anyMatch(owner -> owner.is(run.node(), run.incarnation()));
        return node == null || has ? now : longer(now, node.longestHold());
    }

    /**
     * What makes its resources harmless, as this incarnation said. Nothing does that for what is handed over
     * to it: that may have arrived before its daemon knows, or has armed a watchdog.
     */
    static Isolation isolationOf(ClusterState state, Run run) {
        if (run.task() == Work.Task.MIGRATE_FROM) {
            return Isolation.ARRIVING;
        }
        var node = state.nodes().get(run.node());
        return node != null && node.incarnation().equals(run.incarnation())
                ? node.traits().isolation()
                : Isolation.NONE;
    }

    /** Its node has taken over what was handed to it, and can end that like anything that it has started. */
    static ResourceStatus arrived(ClusterState state, Run run, ActionId by) {
        var status = withoutCleared(state, run, by);
        var node = state.nodes().get(run.node());
        return status.withOwners(status.owners().stream()
                .map(owner -> node != null && owner.is(run.node(), run.incarnation())
                        ? owner.isolatedBy(node.traits().isolation())
                        : owner)
                .toList());
    }

    /**
     * The configuration was changed. Where owners may hold what they have for longer from now on, a takeover
     * must wait longer too. Where it is shorter nothing changes for them, because nobody knows when they
     * learn of it; so it does where it was changed whether a resource may be active twice.
     */
    static ClusterState reconfigured(ClusterState before, ClusterState after) {
        var changed = new TreeMap<>(after.resources());
        changed.replaceAll((id, status) -> isClaimedOtherwise(before, after, id)
                ? status.withOwners(List.of())
                : status.withOwners(status.owners().stream()
                        .map(owner -> owner.waiting(
                                longer(owner.takeoverWait(), wait(before, after, id, owner))))
                        .toList()));
        var hold = bindsMore(before, after) ? Owner.FOR_EVER : takeoverWait(after);
        var nodes = new TreeMap<>(after.nodes());
        nodes.replaceAll((_, node) -> node.isMember() ? node.holdingUpTo(hold) : node);
        return after.withResources(changed).withNodes(nodes);
    }

    /**
     * It became part of a clone: what has only been started owns nothing there. The other way, and from one
     * clone to another kind, {@link WhileRunning} takes no change while anything runs.
     */
    private static boolean isClaimedOtherwise(ClusterState before, ClusterState after, ResourceId id) {
        return after.configuration().primitive(id).isPresent()
                && Claim.of(before.configuration(), id) != Claim.of(after.configuration(), id);
    }

    private static Duration wait(ClusterState before, ClusterState after, ResourceId id, Owner owner) {
        var wait = takeoverWait(after);
        if (owner.isLost()) {
            return isKept(before) && wait.equals(Owner.FOR_EVER) ? wait : Duration.ZERO;
        }
        if (Claims.isSole(before, id) != Claims.isSole(after, id)) {
            return Owner.FOR_EVER;
        }
        var node = after.nodes().get(owner.node());
        return node != null && node.presence() == NodeStatus.Presence.RESTARTING
                ? owner.takeoverWait().plus(longer(Duration.ZERO, wait.minus(takeoverWait(before))))
                : wait;
    }

    /** Whether something that is configured must run once only from now on. */
    private static boolean bindsMore(ClusterState before, ClusterState after) {
        return after.configuration().instances().stream().map(Resource.Primitive::id)
                .anyMatch(id -> !Claims.isSole(before, id) && Claims.isSole(after, id));
    }

    /** That incarnation may hold what it has for so much longer after its lease. */
    static ClusterState prolonged(ClusterState state, NodeName node, Incarnation incarnation,
            Duration window) {
        var more = Timings.withDrift(window);
        return everywhere(state, status -> status.withOwners(status.owners().stream()
                .map(owner -> owner.is(node, incarnation) && !owner.isLost()
                        ? owner.waiting(owner.takeoverWait().plus(more))
                        : owner)
                .toList()));
    }

    /** Adds an owner, or renews the grant of the same incarnation; never shortens its wait. */
    static ResourceStatus granted(ResourceStatus status, Owner owner) {
        var owners = new ArrayList<Owner>();
        var grant = owner;
        for (var known : status.owners()) {
            if (known.is(owner.node(), owner.incarnation())) {
                grant = known.laterGrant(owner).waiting(longer(known.takeoverWait(), owner.takeoverWait()));
            } else {
                owners.add(known);
            }
        }
        owners.add(grant);
        return status.withOwners(owners);
    }

    /** It was found promoted there, by nobody's order. */
    static ResourceStatus promoted(ClusterState state, ResourceId resource, Owner owner) {
        var status = state.resource(resource);
        return Claims.hasSolePromotion(state, resource) ? promoted(status, owner) : granted(status, owner);
    }

    /**
     * The owner of an instance that is told apart may have it promoted from now on. It was given the instance
     * by its start, and that grant stands.
     */
    static ResourceStatus promoted(ResourceStatus status, Owner promoting) {
        var promotion = new Owner.Promotion(promoting.grantedBy(), promoting.grantedAt());
        var owner = status.owners().stream()
                .filter(known -> known.is(promoting.node(), promoting.incarnation())).findFirst()
                .map(known -> known.waiting(longer(known.takeoverWait(), promoting.takeoverWait())))
                .orElse(promoting);
        return granted(status, owner.with(Optional.of(promotion)));
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /**
     * A stop, a demotion or a probe has shown that it owns nothing: that ends every grant of that incarnation
     * made before the action. Not one by a start or promotion that may still run.
     */
    static ResourceStatus released(ClusterState state, Run run, ActionId by) {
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
     * A demotion or a probe has shown that an instance which is told apart is not promoted there: that ends
     * every promotion made before the action, and its node keeps the instance. Not while one may still run.
     */
    static ResourceStatus demoted(ClusterState state, Run run, ActionId by) {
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

    /** What ran before has stopped; what is to start is under the terms that held when that was adopted. */
    private static Owner anew(ClusterState state, Run run, Owner owner, ActionId by) {
        return owner.grantedBy().compareTo(by) > 0 && state.position().relevant() <= owner.grantedAt()
                ? owner.waiting(takeoverWait(state, run.resource()))
                : owner;
    }

    /** Those that may still run and make it an owner. */
    private static List<ActionId> claimsToCome(ClusterState state, Run run) {
        var progress = state.progress();
        return progress.transition().with(run.resource()).stream()
                .filter(action -> action.work() instanceof Run other && other.node().equals(run.node())
                        && other.incarnation().equals(run.incarnation()) && !progress.hasEnded(action)
                        && Claims.isMadeBy(state, other))
                .map(Action::id).toList();
    }

    /** Whether that node, in this life or an earlier one, was given it before that action. */
    static boolean mayHave(ResourceStatus status, Run run, ActionId before) {
        return status.owners().stream().anyMatch(owner -> owner.node().equals(run.node())
                && (!owner.incarnation().equals(run.incarnation())
                        || owner.grantedBy().compareTo(before) < 0));
    }

    /**
     * A start, or promotion, has succeeded. Its node had asked whether the possible owners that were lost by
     * then can still be active, and they could not: they are owners no more. It knew at least of those lost
     * before the action was adopted, however often that was carried on since. One that may have been started
     * at-least-once has asked nobody.
     */
    static ResourceStatus withoutCleared(ClusterState state, Run run, ActionId claim) {
        var status = state.resource(run.resource());
        var adoptedAt = status.owners().stream()
                .filter(owner -> owner.is(run.node(), run.incarnation()) && owner.grantedBy().equals(claim)
                        && !owner.isEndedByFencingAlone())
                .mapToLong(Owner::grantedAt).findFirst().orElse(0);
        return status.withOwners(status.owners().stream().filter(owner -> !owner.isLost()
                || owner.lostAt() > adoptedAt || owner.is(run.node(), run.incarnation())).toList());
    }

    /**
     * As {@link #withoutCleared}, of an instance that is told apart: where others of them were promoted that
     * were lost by then, they are no more. Their nodes may still have the instances.
     */
    static ClusterState withoutClearedPromotions(ClusterState state, Run run, ActionId claim) {
        if (!Claims.isSolePromotion(state, run)) {
            return state;
        }
        long adoptedAt = state.resource(run.resource()).owners().stream()
                .filter(owner -> owner.is(run.node(), run.incarnation()) && !owner.isEndedByFencingAlone())
                .flatMap(owner -> owner.promotion().stream())
                .filter(promotion -> promotion.by().equals(claim))
                .mapToLong(Owner.Promotion::at).findFirst().orElse(0);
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

    /** A later incarnation of the node has seen for itself: the earlier ones own nothing. */
    static ResourceStatus withoutEarlier(ResourceStatus status, NodeName node, Incarnation incarnation) {
        return status.withOwners(status.owners().stream().filter(
                owner -> !owner.node().equals(node) || owner.incarnation().compareTo(incarnation) >= 0)
                .toList());
    }

    /**
     * The node was off, some time after it was to be fenced in that incarnation: what that one and those
     * before it had is gone. A later one may have begun after it, and counts by itself.
     */
    static ClusterState withoutUpTo(ClusterState state, NodeName node, Incarnation incarnation) {
        return everywhere(state, status -> withoutEarlier(status, node,
                new Incarnation(incarnation.value() + 1)));
    }

    /** The node is off: none of its incarnations owns anything. */
    static ClusterState without(ClusterState state, NodeName node) {
        return everywhere(state, status -> status
                .withOwners(status.owners().stream().filter(owner -> !owner.node().equals(node)).toList()));
    }

    /** The machine has rebooted. It can only have what a live migration has brought since. */
    static ClusterState rebooted(ClusterState state, NodeName node) {
        return everywhere(state, status -> status.withOwners(status.owners().stream()
                .filter(owner -> !owner.node().equals(node) || owner.isolation() == Isolation.ARRIVING)
                .toList()));
    }

    /** Nothing of that incarnation runs any more. */
    static ClusterState without(ClusterState state, NodeName node, Incarnation incarnation) {
        return everywhere(state, status -> status.withOwners(
                status.owners().stream().filter(owner -> !owner.is(node, incarnation)).toList()));
    }

    static boolean has(ClusterState state, NodeName node) {
        return state.resources().values().stream()
                .anyMatch(status -> status.owners().stream().anyMatch(owner -> owner.node().equals(node)));
    }

    /** The incarnation is lost, as of {@code index}. */
    static ClusterState lost(ClusterState state, NodeName node, Incarnation incarnation, long index) {
        return everywhere(state, status -> status.withOwners(status.owners().stream()
                .map(owner -> owner.is(node, incarnation) && !owner.isLost() ? owner.lost(index) : owner)
                .toList()));
    }

    static ClusterState everywhere(ClusterState state, UnaryOperator<ResourceStatus> change) {
        var changed = new TreeMap<>(state.resources());
        changed.replaceAll((_, status) -> change.apply(status));
        return state.withResources(changed);
    }
}
