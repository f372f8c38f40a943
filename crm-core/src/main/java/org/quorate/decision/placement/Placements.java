package org.quorate.decision.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.decision.placement.Placement.Choice;
import org.quorate.decision.situation.FailureResponse;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Cluster;
import org.quorate.rules.ResourceOptions.Control;
import org.quorate.state.work.Reason;

/** Reports where {@code policy} assigned each resource, and why. */
public final class Placements {

    private final Situation situation;
    private final Assigned assigned;
    private final CandidateScores candidates;

    private Placements(Situation situation, Assigned assigned) {
        this.situation = situation;
        this.assigned = assigned;
        this.candidates = new CandidateScores(situation);
    }

    /**
     * The placements of a finished decision.
     *
     * @param waiting the resources that the planner holds back for now, each with its reasons if it has any
     */
    public static SequencedMap<ResourceId, Placement> of(Situation situation, Cluster decided,
            Map<ResourceId, List<Reason>> waiting) {
        var placements = new Placements(situation, Assigned.of(decided));
        var result = new LinkedHashMap<ResourceId, Placement>();
        for (var resource : situation.resources().values()) {
            result.put(resource.id(), placements.placement(resource, waiting.get(resource.id())));
        }
        return result;
    }

    private Placement placement(ResourceView resource, @Nullable List<Reason> waiting) {
        var seat = assigned.seat(resource.id());
        var node = seat.assignedTo().filter(name -> situation.node(name).isPresent());
        var sorted = sorted(candidates.of(resource, seat), node);
        var holds = waiting == null ? holds(resource, seat) : Holds.of(situation, resource);
        if (!holds.isEmpty()) {
            return new Placement(resource.id(),
                    new Choice.Untouched(resource.history().activeNodes(), holds), sorted);
        }
        return new Placement(resource.id(), node.map(there -> hasSpots(resource)
                ? new Choice.OnEach(seat.spots(), on(there, sorted).reasons())
                : on(there, sorted))
                .orElseGet(() -> new Choice.Nowhere(
                        waiting == null || waiting.isEmpty() ? List.of(whyNowhere(resource)) : waiting)),
                sorted);
    }

    /** Whether the resource can run on several nodes or in two roles. */
    private boolean hasSpots(ResourceView resource) {
        return situation.configuration().cloneOf(resource.id())
                .filter(clone -> clone.isPromotable() || !resource.id().isInstance()).isPresent();
    }

    private static List<Candidate> sorted(List<Candidate> candidates, Optional<NodeName> chosen) {
        var sorted = new ArrayList<>(candidates);
        sorted.sort(Comparator.<Candidate, Boolean>comparing(c -> !chosen.equals(Optional.of(c.node())))
                .thenComparing(Candidate::score, Comparator.reverseOrder()).thenComparing(Candidate::node));
        return sorted;
    }

    private static Choice on(NodeName node, List<Candidate> sorted) {
        var reasons = sorted.getFirst().reasons();
        return new Choice.On(node, reasons.isEmpty()
                ? List.of(Reason.of(Reason.Kind.NODE_FREE, "node", node.value()))
                : reasons);
    }

    /**
     * The reasons why the resource is left alone. Policy may have blocked it because of another member of its
     * group.
     */
    private List<Reason> holds(ResourceView resource, Assigned.Seat seat) {
        var own = Holds.of(situation, resource);
        if (!own.isEmpty() || seat.control() == Control.MANAGED) {
            return own;
        }
        return situation.attributes().groupOf(resource.id()).stream()
                .flatMap(group -> group.members().stream()).flatMap(id -> situation.resource(id).stream())
                .map(member -> Holds.of(situation, member)).filter(reasons -> !reasons.isEmpty()).findFirst()
                .orElseGet(() -> List.of(Reason.of(Reason.Kind.UNMANAGED, "scope", "resource", "resource",
                        resource.id().value())));
    }

    private Reason whyNowhere(ResourceView resource) {
        if (situation.options().membership().stopAll()) {
            return Reason.of(Reason.Kind.TARGET_ROLE, "option", "stop-all-resources");
        }
        if (resource.options().targetRole() == Role.STOPPED) {
            return Reason.of(Reason.Kind.TARGET_ROLE, "resource", resource.id().value());
        }
        for (var entry : resource.history().on().entrySet()) {
            for (var key : entry.getValue().failures().keySet()) {
                if (isFinal(resource.onFail(key))) {
                    return Reason.of(Reason.Kind.FAILED, "operation", key, "node", entry.getKey().value(),
                            "on-fail", resource.onFail(key) == FailureResponse.STOP
                                    ? "stop"
                                    : "fence with fencing-enabled=false",
                            "resource", resource.id().value());
                }
            }
        }
        return Reason.of(Reason.Kind.NO_NODE, "resource", resource.id().value());
    }

    /** With fencing disabled, on-fail=fence means stop (Pacemaker Explained, "on-fail"). */
    private boolean isFinal(FailureResponse onFail) {
        return onFail == FailureResponse.STOP
                || (onFail == FailureResponse.FENCE && !situation.options().fencing().enabled());
    }
}
