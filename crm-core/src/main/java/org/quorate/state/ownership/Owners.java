package org.quorate.state.ownership;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Durations;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Frozen;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.OwnerTerms;
import org.quorate.state.PossibleOwner;
import org.quorate.state.PossibleOwner.Grant;
import org.quorate.state.PossibleOwner.Instance;
import org.quorate.state.PossibleOwner.Protection;
import org.quorate.state.ResourceStatus;
import org.quorate.state.RuleChange;
import org.quorate.state.Wait;
import org.quorate.state.ownership.OwnerMachine.Event;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/** Tells {@link OwnerMachine} what an entry means for which possible owner (docs/design/leases.md). */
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

    /** Every watchdog counts, because the terms leave it the time that it takes. */
    public static Isolation isolationOf(ClusterState state, NodeStatus node) {
        return RuleChange.GRACES.isInForce(state) && node.traits().resetTakes().isPositive()
                ? Isolation.WATCHDOG
                : node.traits().isolation();
    }

    /** The instance that the action brings about, or finds. */
    private static Instance instanceOf(ClusterState state, Run run) {
        return run.task() == Work.Task.MIGRATE_FROM
                ? Instance.ARRIVING
                : new Instance.Present(protectionOf(state, run));
    }

    private static Protection protectionOf(ClusterState state, Run run) {
        var node = state.nodes().get(run.node());
        return node != null && node.incarnation().equals(run.incarnation())
                ? Protection.of(isolationOf(state, node))
                : Protection.NONE;
    }

    /** Makes the node of an adopted claim an owner. */
    public static ResourceStatus adopted(ClusterState state, ResourceStatus status, Run run, ActionId claim,
            OwnerTerms terms) {
        // A target's daemon may learn of neither the arrival nor this claim, so it stays unprotected.
        boolean isTarget = known(status, run.node(), run.incarnation()).filter(PossibleOwner::isArriving)
                .isPresent();
        var owner = PossibleOwner.of(run.node(), run.incarnation(),
                new Grant(claim, state.position().index()),
                isTarget ? Instance.ARRIVING : instanceOf(state, run), terms);
        return Claims.isExclusivePromotion(state, run) ? promoted(status, owner) : granted(status, owner);
    }

    /** Records a promotion that a recurring monitor has found, and that the cluster did not schedule. */
    public static ResourceStatus foundPromoted(ClusterState state, Command.MonitorChanged report,
            Isolation isolation) {
        var status = state.resource(report.resource());
        var owner = PossibleOwner.of(report.node(), report.incarnation(),
                new Grant(report.result().action(), state.position().index()),
                new Instance.Present(Protection.of(isolation)), OwnerTerms.UNPROVED);
        return Claims.hasExclusivePromotion(state, report.resource())
                ? promoted(status, owner)
                : granted(status, owner);
    }

    /**
     * Makes the incarnation that has found a resource its owner, in place of the node's earlier ones. It may
     * time what it inherits by any lease since it joined. If it inherits no terms, it obeys none.
     */
    public static ResourceStatus found(ClusterState state, ResourceStatus status, Run run, ActionId by,
            boolean mayBePromoted) {
        var seen = instanceOf(state, run);
        var grant = new Grant(by, state.position().index());
        var own = status.owners().stream().filter(owner -> owner.node().equals(run.node())).toList();
        PossibleOwner found;
        if (!RuleChange.GRACES.isInForce(state)) {
            found = foundWithoutGraces(state, status, run, grant);
        } else if (own.isEmpty()) {
            found = PossibleOwner.of(run.node(), run.incarnation(), grant,
                    new Instance.Present(OwnerMachine.weaker(Instance.ARRIVING, seen)), OwnerTerms.UNPROVED);
        } else {
            var last = Collections.max(own, Comparator.comparing(PossibleOwner::incarnation));
            var wait = own.stream().map(PossibleOwner::takeoverWait).reduce(Wait::orLonger).orElseThrow()
                    .plus(Objects.requireNonNull(state.nodes().get(run.node())).longestHold());
            found = next(last, new OwnerMachine.Found(run.incarnation(), grant, seen, wait));
            if (last.isLost() && !Claims.isExclusive(state, run.resource())) {
                found = pardoned(state, found);
            }
        }
        if (mayBePromoted && Claims.hasExclusivePromotion(state, run.resource())) {
            found = next(found, new OwnerMachine.Promoted(grant, found.takeoverWait()));
        }
        return withNewest(superseded(status, run), found);
    }

    private static PossibleOwner foundWithoutGraces(ClusterState state, ResourceStatus status, Run run,
            Grant grant) {
        var terms = OwnerTerms.waiting(TakeoverWaits.holdOf(state, run));
        var seen = instanceOf(state, run);
        return known(status, run.node(), run.incarnation())
                .map(known -> next(known, new OwnerMachine.Granted(grant, seen, terms)))
                .orElseGet(() -> PossibleOwner.of(run.node(), run.incarnation(), grant, seen, terms));
    }

    private static ResourceStatus granted(ResourceStatus status, PossibleOwner owner) {
        return withNewest(status, known(status, owner.node(), owner.incarnation())
                .map(known -> next(known,
                        new OwnerMachine.Granted(owner.grant(), owner.instance(), owner.terms())))
                .orElse(owner));
    }

    private static ResourceStatus promoted(ResourceStatus status, PossibleOwner owner) {
        return withNewest(status, next(known(status, owner.node(), owner.incarnation()).orElse(owner),
                new OwnerMachine.Promoted(owner.grant(), owner.takeoverWait())));
    }

    private static Optional<PossibleOwner> known(ResourceStatus status, NodeName node,
            Incarnation incarnation) {
        return status.owners().stream().filter(owner -> owner.is(node, incarnation)).findFirst();
    }

    /** Owners stand in the order of their last grants. */
    private static ResourceStatus withNewest(ResourceStatus status, PossibleOwner newest) {
        return status.withOwners(Stream.concat(
                status.owners().stream().filter(owner -> !owner.is(newest.node(), newest.incarnation())),
                Stream.of(newest)).toList());
    }

    /** Applies a successful start or migrate_from. */
    public static ResourceStatus started(ClusterState state, Run run, ActionId by) {
        var usual = protectionOf(state, run);
        return after(takenOver(state, run, by), of(run), RuleChange.GRACES.isInForce(state)
                ? new OwnerMachine.Started(by, run.task(), usual)
                : new OwnerMachine.Arrived(by, usual));
    }

    /**
     * Applies a stop, demote or probe that showed that the node owns nothing. That proves nothing while an
     * earlier start or promote may still run there.
     */
    public static ResourceStatus stopped(ClusterState state, Run run, ActionId by) {
        var status = state.resource(run.resource());
        var claims = unfinished(state, run, other -> Claims.isMadeBy(state, other));
        if (claims.stream().anyMatch(claim -> claim.compareTo(by) < 0)) {
            return status;
        }
        var stopped = after(status, of(run), new OwnerMachine.Stopped(by, !claims.isEmpty()));
        return stopped.withOwners(stopped.owners().stream()
                .map(owner -> of(run).test(owner) ? claimedAgain(state, run, owner, by) : owner).toList());
    }

    /** Without graces, a start after a stop needs only the takeover wait of the time of its adoption. */
    private static PossibleOwner claimedAgain(ClusterState state, Run run, PossibleOwner owner,
            ActionId stop) {
        return !RuleChange.GRACES.isInForce(state) && owner.grant().isAfter(stop)
                && state.position().relevant() <= owner.grantedAt()
                        ? next(owner,
                                new OwnerMachine.WaitChanged(
                                        TakeoverWaits.takeoverWait(state, run.resource())))
                        : pardoned(state, owner);
    }

    private static PossibleOwner pardoned(ClusterState state, PossibleOwner owner) {
        return RuleChange.ENDING_FORFEITURES.isInForce(state)
                ? next(owner, new OwnerMachine.Pardoned())
                : owner;
    }

    /**
     * Applies a demote or probe that showed a globally unique instance unpromoted, unless a promote may run.
     */
    public static ResourceStatus demoted(ClusterState state, Run run, ActionId by) {
        var status = state.resource(run.resource());
        return unfinished(state, run, other -> other.task() == Work.Task.PROMOTE).stream()
                .anyMatch(promote -> promote.compareTo(by) < 0)
                        ? status
                        : after(status, of(run), new OwnerMachine.Demoted(by));
    }

    /** Such actions of the same resource and incarnation that have not ended. */
    private static List<ActionId> unfinished(ClusterState state, Run run, Predicate<Run> which) {
        var progress = state.progress();
        return progress.transition().with(run.resource()).stream()
                .filter(action -> action.work() instanceof Run other && other.node().equals(run.node())
                        && other.incarnation().equals(run.incarnation()) && !progress.hasEnded(action)
                        && which.test(other))
                .map(Action::id).toList();
    }

    /** Whether any incarnation of the node was granted the resource before that action. */
    public static boolean mayHave(ResourceStatus status, Run run, ActionId before) {
        return status.owners().stream().anyMatch(owner -> owner.node().equals(run.node())
                && (!owner.incarnation().equals(run.incarnation())
                        || owner.grantedBy().compareTo(before) < 0));
    }

    /** Applies a successful claim to the lost owners. */
    public static ResourceStatus takenOver(ClusterState state, Run run, ActionId claim) {
        var status = state.resource(run.resource());
        return asking(status, run).map(PossibleOwner::grant).filter(grant -> grant.by().equals(claim))
                .map(grant -> after(status, of(run).negate(), new OwnerMachine.TakenOver(grant.at())))
                .orElse(status);
    }

    /** The same for the promotions of other instances of a globally unique clone. */
    public static ClusterState promotionsTakenOver(ClusterState state, Run run, ActionId claim) {
        return asking(state.resource(run.resource()), run).flatMap(PossibleOwner::promotion)
                .filter(grant -> grant.by().equals(claim) && Claims.isExclusivePromotion(state, run))
                .map(grant -> after(state, (id, _) -> Optional
                        .<Event>of(new OwnerMachine.PromotionTakenOver(grant.at()))
                        .filter(_ -> id.isInstance() && id.resource().equals(run.resource().resource())
                                && !id.equals(run.resource()))))
                .orElse(state);
    }

    /** The owner that ran a claim, unless that may have run as at-least-one, which asks no voter. */
    private static Optional<PossibleOwner> asking(ResourceStatus status, Run claim) {
        return known(status, claim.node(), claim.incarnation())
                .filter(owner -> !owner.terms().mayNotHaveAsked());
    }

    /** Applies a probe to the node's earlier incarnations. */
    public static ResourceStatus superseded(ResourceStatus status, Run probe) {
        return after(status, owner -> owner.node().equals(probe.node())
                && owner.incarnation().compareTo(probe.incarnation()) < 0, new OwnerMachine.Superseded());
    }

    /** An incarnation after the fenced one stays an owner, because it may have started after the fencing. */
    public static ClusterState fenced(ClusterState state, NodeName node, Incarnation upTo) {
        return after(state, owner -> owner.node().equals(node) && owner.incarnation().compareTo(upTo) <= 0,
                new OwnerMachine.Fenced());
    }

    /** Without graces a node left only when it had stopped everything. */
    static ClusterState left(ClusterState state, NodeName node, Incarnation incarnation) {
        return after(state, (id, owner) -> Optional.<Event>of(RuleChange.GRACES.isInForce(state)
                ? new OwnerMachine.Left(state.resource(id).on(node).activity() instanceof Activity.Inactive)
                : new OwnerMachine.Unclaimed()).filter(_ -> owner.is(node, incarnation)));
    }

    public static boolean has(ClusterState state, NodeName node) {
        return state.resources().values().stream()
                .anyMatch(status -> status.owners().stream().anyMatch(on(node)));
    }

    static Predicate<PossibleOwner> on(NodeName node) {
        return owner -> owner.node().equals(node);
    }

    private static Predicate<PossibleOwner> of(Run run) {
        return owner -> owner.is(run.node(), run.incarnation());
    }

    /** For an event that ends no ownership. */
    private static PossibleOwner next(PossibleOwner owner, Event event) {
        return OwnerMachine.next(owner, event).orElseThrow();
    }

    static ResourceStatus after(ResourceStatus status, Predicate<PossibleOwner> whom, Event event) {
        return after(status, owner -> Optional.of(event).filter(_ -> whom.test(owner)));
    }

    static ClusterState after(ClusterState state, Predicate<PossibleOwner> whom, Event event) {
        return after(state, (_, owner) -> Optional.of(event).filter(_ -> whom.test(owner)));
    }

    private static ResourceStatus after(ResourceStatus status,
            Function<PossibleOwner, Optional<Event>> events) {
        return status.withOwners(status.owners().stream().flatMap(owner -> events.apply(owner)
                .map(event -> OwnerMachine.next(owner, event)).orElse(Optional.of(owner)).stream()).toList());
    }

    /** Gives each owner its event, if it has one. The new state shares what stays the same. */
    static ClusterState after(ClusterState state,
            BiFunction<ResourceId, PossibleOwner, Optional<Event>> events) {
        var changed = new TreeMap<ResourceId, ResourceStatus>();
        state.resources().forEach((id, status) -> {
            var next = status.owners().isEmpty() ? status : after(status, owner -> events.apply(id, owner));
            if (!next.owners().equals(status.owners())) {
                changed.put(id, next);
            }
        });
        return changed.isEmpty()
                ? state
                : state.withResources(Frozen.shared(state.resources()).plusAll(changed));
    }
}
