package org.quorate.decision.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.actions.Drafts;
import org.quorate.decision.plan.FirstChecks.Expected;
import org.quorate.decision.plan.Planner.Denied;
import org.quorate.decision.situation.Availability;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.model.Claim;
import org.quorate.model.Constraint;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.rules.ResourceOptions.Control;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Claims;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/**
 * Finds the starts and promotions whose node is not decided yet, so that a resource is placed once. Resources
 * that share a colocation or the nodes' capacity are <i>neighbours</i>: each one's place can change the
 * others'. A resource waits while a neighbour waits for its probes, and while an attribute that places a
 * neighbour is {@linkplain FirstChecks expected}. A recovery never waits.
 */
final class PrematureStarts {

    /**
     * A resource that waits.
     *
     * @param isBanned whether a ban holds it back; otherwise it must be left as it is
     */
    record Wait(ResourceId resource, Reason reason, boolean isBanned) {}

    private final Situation situation;
    private final Steps steps;
    private final LinkedResources ties;
    private final LinkedResources neighbours;
    private final Map<ResourceId, Run> claims = new HashMap<>();
    private final Set<ResourceId> stopped = new HashSet<>();
    private final Set<ResourceId> setters = new HashSet<>();
    /** These two are keyed by the representative of a set of neighbours. */
    private final Map<ResourceId, Denied> unprobed = new HashMap<>();
    private final Map<ResourceId, List<Expected>> awaited = new HashMap<>();
    /** Keyed by the representative of a set of linked resources. */
    private final Map<ResourceId, Boolean> calm = new HashMap<>();

    private PrematureStarts(Situation situation, Steps steps, LinkedResources ties) {
        this.situation = situation;
        this.steps = steps;
        this.ties = ties;
        neighbours = LinkedResources.ofNeighbours(situation.configuration());
        for (var draft : steps.drafts()) {
            if (!draft.isCarried() && draft.work() instanceof Run run
                    && Claims.isMadeBy(situation.state(), run)) {
                claims.putIfAbsent(run.resource(), run);
            } else if (!draft.isCarried() && draft.work() instanceof Run run
                    && run.task() == Work.Task.STOP) {
                stopped.add(run.resource());
            }
        }
    }

    /** @param denied the resources that are held back already */
    static List<Wait> of(Situation situation, Steps steps, LinkedResources ties, List<Denied> denied) {
        if (hasJustLostANode(situation)) {
            return List.of();
        }
        var expected = FirstChecks.expected(situation, new Drafts(steps.drafts()));
        var unprobed = denied.stream().filter(one -> isForProbe(one)
                && situation.resource(one.resource()).filter(Urgencies::isIdle).isPresent()).toList();
        if (expected.isEmpty() && unprobed.isEmpty()) {
            return List.of();
        }
        var search = new PrematureStarts(situation, steps, ties);
        unprobed.forEach(
                one -> search.unprobed.putIfAbsent(search.neighbours.representative(one.resource()), one));
        expected.forEach(search::await);
        var held = denied.stream().map(Denied::resource).collect(Collectors.toSet());
        return situation.resources().values().stream().filter(resource -> !held.contains(resource.id()))
                .flatMap(resource -> search.waitOf(resource).or(() -> search.waitToStop(resource)).stream())
                .toList();
    }

    private static boolean isForProbe(Denied denied) {
        return denied.reasons().stream().anyMatch(
                reason -> reason.kind() == Reason.Kind.UNKNOWN_STATE && !FirstChecks.isReason(reason));
    }

    private void await(Expected value) {
        value.readers().stream().map(neighbours::representative).distinct()
                .forEach(place -> awaited.computeIfAbsent(place, _ -> new ArrayList<>()).add(value));
        if (value.isKnown()) {
            setters.add(value.setter());
        }
    }

    /**
     * Whether a node has gone since the last commit and the last join. Once it is fenced, the state no longer
     * shows which resources it had. So any start may be a recovery.
     */
    private static boolean hasJustLostANode(Situation situation) {
        var nodes = situation.state().nodes().values();
        long joined = nodes.stream().filter(NodeStatus::isMember).mapToLong(NodeStatus::changedAt).max()
                .orElse(0);
        return nodes.stream().anyMatch(node -> !node.isMember() && node.changedAt() > joined
                && !node.since().isBefore(FirstChecks.lastCommit(situation.state())));
    }

    /**
     * A stopped resource waits even if the plan does not start it, because holding back its neighbours could
     * make room for it. A running one waits to move or to be promoted.
     */
    private Optional<Wait> waitOf(ResourceView resource) {
        var id = resource.id();
        var claim = claims.get(id);
        boolean isIdle = Urgencies.isIdle(resource) && resource.options().targetRole() != Role.STOPPED
                && resource.options().control() == Control.MANAGED;
        if (setters.contains(id) || (claim == null
                ? !isIdle
                : claim.isStart() && resource.history().isActiveOn(claim.node()))) {
            return Optional.empty();
        }
        boolean isClaim = claim != null || Claim.of(situation.configuration(), id) == Claim.START;
        boolean isBanned = isClaim && !id.isInstance()
                && (claim == null || !ClaimCheck.isHealthy(situation, claim));
        var place = neighbours.representative(id);
        return Optional.ofNullable(unprobed.get(place))
                .filter(other -> isClaim || !ties.areTied(id, other.resource()))
                .map(other -> other.reasons().getFirst())
                .or(() -> awaited.getOrDefault(place, List.of()).stream()
                        .filter(value -> (isClaim || value.isKnown()) && decides(value, resource))
                        .findFirst().map(Expected::reason))
                .filter(_ -> areLinkedCalm(id)).map(reason -> new Wait(id, reason, isBanned));
    }

    /**
     * A running resource is not stopped because a check on its node has not reported yet. Where a ticket may
     * be the cause, another site could be waiting for the stop.
     */
    private Optional<Wait> waitToStop(ResourceView resource) {
        var id = resource.id();
        if (!stopped.contains(id) || claims.containsKey(id) || setters.contains(id)
                || resource.options().targetRole() == Role.STOPPED || situation.configuration().constraints()
                        .stream().anyMatch(Constraint.Ticket.class::isInstance)) {
            return Optional.empty();
        }
        return awaited.getOrDefault(neighbours.representative(id), List.of()).stream()
                .filter(value -> value.isKnown() && value.readers().contains(id)
                        && resource.history().isActiveOn(value.node()) && decides(value, resource))
                .findFirst().filter(_ -> areLinkedCalm(id)).map(value -> new Wait(id, value.reason(), false));
    }

    /** A node that joins a running cluster holds up only the moves to it and from it. */
    private boolean decides(Expected value, ResourceView resource) {
        var claim = claims.get(resource.id());
        boolean isOnItsWay = claim != null && !resource.history().activeNodes().isEmpty()
                && (value.node().equals(claim.node()) || resource.history().isActiveOn(value.node()));
        return (isOnItsWay || !value.isLate()) && !value.setter().equals(resource.id())
                && value.unbegun().stream().noneMatch(start -> mayWaitFor(value.setter(), start, resource));
    }

    /** Whether the setter's start may itself depend on the resource. Both would then wait for each other. */
    private boolean mayWaitFor(ResourceId setter, Draft start, ResourceView resource) {
        return ties.areTied(setter, resource.id())
                && (neighbours.areTied(setter, resource.id()) || steps.edges().stream().anyMatch(
                        edge -> edge.then().equals(start)
                                && !(edge.first().work() instanceof Run run && run.isProbe())));
    }

    private boolean areLinkedCalm(ResourceId id) {
        return calm.computeIfAbsent(ties.representative(id), _ -> ties.of(id).stream()
                .flatMap(tied -> situation.resource(tied).stream()).allMatch(this::isCalm));
    }

    /** Whether the resource is neither recovering, nor in the middle of a move, nor asked to move. */
    private boolean isCalm(ResourceView resource) {
        var history = resource.history();
        return resource.requests().isEmpty() && !ClaimCheck.isFailing(resource)
                && history.status().owners().stream()
                        .allMatch(owner -> !owner.isLost() && history.isActiveOn(owner.node()))
                && history.activeNodes().stream().flatMap(node -> situation.node(node).stream())
                        .allMatch(node -> node.availability() == Availability.AVAILABLE)
                && history.on().values().stream().flatMap(observed -> observed.failures().values().stream())
                        .allMatch(failures -> Duration.between(failures.at(), situation.now())
                                .compareTo(FirstChecks.LONGEST) > 0)
                && history.on().values().stream().flatMap(observed -> observed.inFlight().stream())
                        .noneMatch(action -> action.work() instanceof Run run && run.task().endsMonitors());
    }
}
