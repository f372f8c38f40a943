package org.quorate.decision.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.fencing.FencePlan;
import org.quorate.decision.fencing.Takeover;
import org.quorate.decision.fencing.Takeover.Held;
import org.quorate.decision.ordering.Edge;
import org.quorate.decision.ordering.Followers;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.Operation;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Checks whether each new claim, a start or promotion that makes an owner, may be scheduled now
 * (docs/design/leases.md).
 *
 * <p>A claim waits until every node has probed the resource and those that must run with it. If a probe found
 * one running after another node became the owner, it would have to be stopped.
 *
 * <p>Two more rules apply to an at-most-one resource. No other claim may be in flight, because each would
 * wait for the loss of the other node. And every other possible owner must have a way to end.
 */
final class ClaimCheck {

    private final Situation situation;
    private final FencePlan fencing;
    private final LinkedResources places;
    private final Map<ResourceId, List<Draft>> drafts = new HashMap<>();
    /** By the id without an instance number. */
    private final Map<ResourceId, List<Run>> claimsInFlight = new HashMap<>();
    private final Map<Draft, List<NodeName>> fences = new HashMap<>();
    private final List<Draft> extras = new ArrayList<>();
    private final List<Denial> denials = new ArrayList<>();

    /** For how long a claim is denied. */
    enum Term {
        /** Until a running action has ended. */
        SOON, LASTING
    }

    /** A denied claim, with the reasons. */
    record Denial(Draft draft, Run claim, Term term, List<Reason> reasons) {

        Denial {
            reasons = List.copyOf(reasons);
        }
    }

    private ClaimCheck(Situation situation, FencePlan fencing, List<Draft> all) {
        places = LinkedResources.ofPlaces(situation.configuration());
        this.situation = situation;
        this.fencing = fencing;
        for (var action : situation.inFlight()) {
            if (action.work() instanceof Run run && Claims.isMadeBy(situation.state(), run)) {
                claimsInFlight.computeIfAbsent(run.resource().resource(), _ -> new ArrayList<>()).add(run);
            }
        }
        for (var draft : all) {
            if (draft.work() instanceof Run run) {
                drafts.computeIfAbsent(run.resource(), _ -> new ArrayList<>()).add(draft);
            }
        }
    }

    static ClaimCheck of(Situation situation, FencePlan fencing, List<Draft> drafts) {
        var check = new ClaimCheck(situation, fencing, drafts);
        for (var draft : drafts) {
            if (!draft.isCarried() && draft.work() instanceof Run run
                    && Claims.isMadeBy(situation.state(), run)) {
                situation.resource(run.resource()).ifPresent(resource -> check.check(draft, run, resource));
            }
        }
        return check;
    }

    List<Denial> denials() {
        return List.copyOf(denials);
    }

    /** The extra stops and probes that clear the other possible owners. */
    List<Draft> extras() {
        return List.copyOf(extras);
    }

    /** The nodes that must be fenced before the claim. */
    Map<Draft, List<NodeName>> fences() {
        return Map.copyOf(fences);
    }

    private void check(Draft draft, Run run, ResourceView resource) {
        var soon = new ArrayList<Reason>();
        unsettled(run).ifPresent(soon::add);
        if (Claims.isExclusive(situation.state(), run.resource())) {
            claimedElsewhere(run).ifPresent(soon::add);
        }
        if (!soon.isEmpty()) {
            denials.add(new Denial(draft, run, Term.SOON, soon));
            return;
        }
        switch (Takeover.of(situation, fencing, resource, run)) {
            case Takeover.Denied(var reasons) ->
                denials.add(new Denial(draft, run, Term.LASTING, reasons));
            case Takeover.Allowed(var held, var toFence) -> {
                fences.put(draft, toFence);
                held.stream().filter(one -> !isEnded(one, run)).forEach(one -> end(draft, run, one));
            }
        }
    }

    private java.util.Optional<Reason> unsettled(Run claim) {
        return places.of(claim.resource()).stream()
                .flatMap(id -> drafts.getOrDefault(id, List.of()).stream()).map(Draft::work)
                .map(Run.class::cast).filter(Run::isProbe).findFirst()
                .map(probe -> Reason.of(Reason.Kind.UNKNOWN_STATE, "node", probe.node().value(), "resource",
                        probe.resource().value()));
    }

    private java.util.Optional<Reason> claimedElsewhere(Run claim) {
        return claimsInFlight.getOrDefault(claim.resource().resource(), List.of()).stream()
                .filter(run -> conflictsWith(run, claim)).findFirst()
                .map(run -> Reason.of(Reason.Kind.POSSIBLE_OWNER, "node", run.node().value(), "resource",
                        run.resource().value(), "why", "its start there is under way"));
    }

    /**
     * Whether the run claims the same resource elsewhere, or both promote in a clone that allows one
     * promotion.
     */
    private boolean conflictsWith(Run run, Run claim) {
        return run.resource().equals(claim.resource())
                ? !run.node().equals(claim.node())
                : Claims.isExclusivePromotion(situation.state(), run)
                        && Claims.isExclusivePromotion(situation.state(), claim)
                        && run.resource().resource().equals(claim.resource().resource());
    }

    /**
     * Whether an action of the plan ends that node's ownership. The stop of a restart does not end the
     * start or promotion that was granted with it.
     */
    private boolean isEnded(Held held, Run claim) {
        return drafts.getOrDefault(held.resource(), List.of()).stream()
                .filter(draft -> !draft.isCarried() || isBeingStopped(held, claim))
                .map(Draft::work).map(Run.class::cast)
                .anyMatch(run -> run.node().equals(held.node()) && ends(run, claim));
    }

    /**
     * Whether the run ends an ownership before the claim. The source of a migration stops later, so
     * migrate_to counts.
     */
    static boolean ends(Run run, Run claim) {
        return switch (claim.task()) {
            case PROMOTE -> run.bringsDown();
            case MIGRATE_FROM -> run.node().value().equals(claim.told().get(Run.SOURCE))
                    ? run.handsOverTo(claim)
                    : run.task() == Task.STOP;
            default -> run.task() == Task.STOP;
        };
    }

    /**
     * Before a start, a possible owner gets a stop even if it is not active. Before a promotion it gets a
     * probe.
     */
    private void end(Draft draft, Run claim, Held held) {
        var why = Reason.of(Reason.Kind.POSSIBLE_OWNER, "node", held.node().value(), "resource",
                held.resource().value());
        var task = claim.task() == Task.PROMOTE ? Task.MONITOR : Task.STOP;
        var key = Operation.key(task.word(), Duration.ZERO);
        if (task == Task.STOP ? !isBeingStopped(held, claim) : !isBeingProbed(held)) {
            situation.node(held.node()).ifPresent(node -> situation.state().definition(held.resource())
                    .ifPresent(primitive -> extras.add(Draft.fresh(new Run(held.node(), node.incarnation(),
                            held.resource(), task, Duration.ZERO, Role.STOPPED,
                            situation.attributes().timeout(primitive, key)), why))));
        }
        if (task == Task.MONITOR) {
            denials.add(new Denial(draft, claim, Term.SOON, List.of(why)));
        }
    }

    /**
     * Whether a stop or migrate_to in flight already ends that ownership. The plan lacks such a stop if it
     * counts as done. A stop from before the grant ends nothing.
     */
    private boolean isBeingStopped(Held held, Run claim) {
        return OtherOwner.of(situation.state(), claim).stream()
                .filter(other -> other.resource().equals(held.resource())
                        && other.owner().node().equals(held.node()) && !other.owner().isLost())
                .allMatch(other -> situation.inFlight().stream()
                        .anyMatch(action -> action.work() instanceof Run run && ends(run, claim)
                                && other.isReleasedBy(action, claim)));
    }

    /** Whether a probe is already in flight. One is enough, however long it takes. */
    private boolean isBeingProbed(Held held) {
        return situation.inFlight().stream().anyMatch(action -> action.work() instanceof Run run
                && run.isProbe() && run.resource().equals(held.resource())
                && run.node().equals(held.node()));
    }

    /** The drafts to drop: the denied ones, and all that wait for them. */
    static Set<Draft> without(List<Denial> denials, List<Edge> edges) {
        return new Followers(edges).reached(denials.stream().map(Denial::draft).toList(),
                then -> !then.isCarried());
    }

    /**
     * Whether the resource runs healthy somewhere. For a promotion, whether a healthy instance is promoted.
     */
    static boolean isHealthy(Situation situation, Run claim) {
        var claimed = Claims.isExclusivePromotion(situation.state(), claim)
                ? situation.configuration().primitivesOf(claim.resource().resource())
                : List.of(claim.resource());
        return claimed.stream().flatMap(id -> situation.resource(id).stream())
                .anyMatch(resource -> isHealthy(resource, claim));
    }

    private static boolean isHealthy(ResourceView resource, Run claim) {
        return resource.history().on().values().stream().anyMatch(observed -> observed.isActive()
                && !resource.needsRecovery(observed)
                && (claim.task() != Task.PROMOTE || observed.role().filter(role -> role == Role.PROMOTED)
                        .isPresent()));
    }

    static boolean isFailing(ResourceView resource) {
        return resource.history().on().values().stream().anyMatch(resource::needsRecovery);
    }
}
