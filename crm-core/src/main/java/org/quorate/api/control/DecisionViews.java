package org.quorate.api.control;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.quorate.api.control.DecisionView.Judgement;
import org.quorate.api.control.DecisionView.NodeScore;
import org.quorate.api.control.DecisionView.Part;
import org.quorate.api.control.DecisionView.Place;
import org.quorate.decision.Blocked;
import org.quorate.decision.Decision;
import org.quorate.decision.Explain;
import org.quorate.decision.placement.Placement;
import org.quorate.decision.placement.Placement.Choice;
import org.quorate.decision.plan.FirstChecks;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.model.text.Printable;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;

/** Converts a decision to the API's types. A group is represented by its first member. */
public final class DecisionViews {

    private DecisionViews() {}

    public static DecisionView of(ClusterState state, Decision decision) {
        var resources = new TreeMap<ResourceId, Judgement>();
        var ids = new TreeSet<ResourceId>();
        state.configuration().resources().forEach(resource -> ids.add(resource.id()));
        state.configuration().instances().forEach(instance -> ids.add(instance.id()));
        var placements = new HashMap<ResourceId, Placement>();
        decision.placements().forEach(placement -> placements.put(placement.resource(), placement));
        var blocked = decision.blocked().stream().collect(Collectors.groupingBy(Blocked::resource));
        for (var id : ids) {
            var parts = state.configuration().primitivesOf(id);
            Optional.ofNullable(placements.get(parts.getFirst())).ifPresent(
                    placement -> resources.put(id, judgement(placement, reasons(blocked, parts))));
        }
        blocked.keySet().stream().filter(id -> !ids.contains(id)).forEach(removed -> resources.put(removed,
                new Judgement(List.of(), List.of(), new TreeMap<>(), reasons(blocked, List.of(removed)))));
        var known = new TreeSet<>(state.progress().endings().keySet());
        state.progress().transition().actions().forEach(action -> known.add(action.id()));
        var toCome = decision.isNeeded(state)
                ? (int) decision.transition().actions().stream()
                        .filter(action -> !known.contains(action.id())).count()
                : 0;
        // A cluster is not settled while a resource waits for a first check, although no action may be left.
        toCome += (int) decision.blocked().stream()
                .filter(one -> one.reasons().stream().anyMatch(FirstChecks::isReason)).count();
        return new DecisionView(state.position().index(), toCome, resources, standbysByFailure(decision),
                monitors(state, decision));
    }

    private static Map<DecisionView.Monitor, Duration> monitors(ClusterState state, Decision decision) {
        var attributes = new EffectiveAttributes(state.configuration(), decision.transition().computedAt());
        var monitors = new HashMap<DecisionView.Monitor, Duration>();
        for (var action : decision.transition().actions()) {
            if (action.work() instanceof Work.Run run && run.isRecurring()) {
                var delay = state.configuration().primitive(run.resource())
                        .map(primitive -> attributes.times(primitive, run.key()).delay())
                        .orElse(Duration.ZERO);
                monitors.merge(new DecisionView.Monitor(run.resource(), run.node()),
                        delay.plus(run.interval()).plus(run.timeout()),
                        BinaryOperator.minBy(Duration::compareTo));
            }
        }
        return monitors;
    }

    private static List<Reason> standbysByFailure(Decision decision) {
        return decision.placements().stream().flatMap(placement -> placement.candidates().stream())
                .flatMap(candidate -> candidate.reasons().stream())
                .filter(reason -> reason.kind() == Reason.Kind.NODE_STANDBY
                        && reason.facts().containsKey("operation"))
                .distinct().toList();
    }

    /** See {@link ClusterView#explain}. */
    public static List<String> explain(ClusterState state, Instant at, ResourceId resource,
            Collection<NodeName> nodes) {
        return Explain.why(state, at, resource)
                .map(explanation -> nodes.isEmpty() ? explanation.lines() : explanation.about(nodes))
                .orElse(List.of()).stream().map(Printable::line).toList();
    }

    private static List<Reason> reasons(Map<ResourceId, List<Blocked>> blocked, List<ResourceId> ids) {
        return ids.stream().flatMap(id -> blocked.getOrDefault(id, List.of()).stream())
                .flatMap(one -> one.reasons().stream()).distinct().toList();
    }

    private static Judgement judgement(Placement placement, List<Reason> blocked) {
        var nodes = new TreeMap<NodeName, NodeScore>();
        for (var candidate : placement.candidates()) {
            nodes.put(candidate.node(), new NodeScore(candidate.score(),
                    candidate.reasons().stream().map(reason -> new Part(Score.ZERO, reason)).toList()));
        }
        return new Judgement(wanted(placement.choice()), placement.choice().reasons(), nodes, blocked);
    }

    private static List<Place> wanted(Choice choice) {
        Optional<List<Place>> places = switch (choice) {
            case Choice.On(var node, _) -> Optional.of(List.of(new Place(node, Role.STARTED)));
            case Choice.OnEach(var spots, _) ->
                Optional.of(spots.stream().map(spot -> new Place(spot.node(), spot.role())).toList());
            case Choice.Nowhere _ -> Optional.empty();
            case Choice.Untouched(var nodes, _) ->
                Optional.of(nodes.stream().map(node -> new Place(node, Role.STARTED)).toList());
        };
        return places.orElse(List.of());
    }
}
