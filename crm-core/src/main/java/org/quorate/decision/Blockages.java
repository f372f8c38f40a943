package org.quorate.decision;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.decision.fencing.FencePlan;
import org.quorate.decision.placement.Candidate;
import org.quorate.decision.placement.Placement;
import org.quorate.decision.placement.Placement.Choice;
import org.quorate.decision.plan.Bindings;
import org.quorate.decision.plan.Planner.Denied;
import org.quorate.decision.plan.Planner.Planned;
import org.quorate.decision.situation.History;
import org.quorate.decision.situation.RefusedProbes;
import org.quorate.decision.situation.ResourceView;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Request;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;

/** Collects the resources that are not where they should be, or not where the operator asked. */
final class Blockages {

    private final Planned planned;
    private final Set<ResourceId> started = new HashSet<>();
    private final Set<ResourceId> stopped = new HashSet<>();
    /** Computed when a stop has failed. */
    private @Nullable FencePlan fencing;

    private Blockages(Planned planned) {
        this.planned = planned;
        for (var draft : planned.drafts()) {
            if (draft.work() instanceof Work.Run run && run.isStart()) {
                started.add(run.resource());
            } else if (draft.work() instanceof Work.Run run && run.task() == Work.Task.STOP) {
                stopped.add(run.resource());
            }
        }
    }

    static List<Blocked> of(Planned planned, Map<ResourceId, Placement> placements) {
        return new Blockages(planned).of(placements);
    }

    private List<Blocked> of(Map<ResourceId, Placement> placements) {
        var situation = planned.situation();
        var result = new ArrayList<Blocked>();
        var denials = planned.denials().stream().collect(Collectors.groupingBy(Denied::resource));
        for (var resource : situation.resources().values()) {
            var reasons = new LinkedHashSet<Reason>();
            denials.getOrDefault(resource.id(), List.of())
                    .forEach(denied -> reasons.addAll(denied.reasons()));
            var placement = placements.get(resource.id());
            if (placement != null) {
                reasons.addAll(obstacles(resource, placement.choice()));
                reasons.addAll(refusals(resource, placement));
                reasons.addAll(notFenced(resource));
                reasons.addAll(refusedMove(resource, placement));
            }
            if (!reasons.isEmpty()) {
                result.add(new Blocked(resource.id(), List.copyOf(reasons)));
            }
        }
        for (var history : situation.removed()) {
            var reasons = ofRemoved(history);
            if (!reasons.isEmpty()) {
                result.add(new Blocked(history.resource(), reasons));
            }
        }
        return result;
    }

    /** The failed stops of a removed resource, and the nodes that may run it although none is known to. */
    private List<Reason> ofRemoved(History history) {
        var id = history.resource().value();
        var reasons = new LinkedHashSet<Reason>();
        history.on().forEach((node, observed) -> {
            if (observed.activity() instanceof Activity.StopFailed) {
                reasons.add(Reason.of(Reason.Kind.BLOCKED, "node", node.value(), "operation", "stop_0",
                        "resource", id));
            }
        });
        if (planned.situation().options().removed().stopResources()) {
            history.status().owners().stream().filter(owner -> isUnaccounted(history, owner))
                    .forEach(owner -> reasons.add(Reason.of(Reason.Kind.POSSIBLE_OWNER, "node",
                            owner.node().value(), "resource", id, "why", Remedies.UNTIL_PROBED)));
        }
        return List.copyOf(reasons);
    }

    /** A node that is away has ended what its guardian or watchdog covers. */
    private boolean isUnaccounted(History history, PossibleOwner owner) {
        var situation = planned.situation();
        return history.on(owner.node()).map(observed -> !observed.known().activity().mayRun())
                .orElseGet(() -> situation.state().definition(history.resource())
                        .filter(was -> !owner.endsByItself(was, situation.attributes().options(was)))
                        .isPresent());
    }

    private List<Reason> obstacles(ResourceView resource, Choice choice) {
        return switch (choice) {
            case Choice.Untouched(_, var reasons) -> isAsWanted(resource) ? List.of() : reasons;
            case Choice.Nowhere(var reasons) ->
                reasons.getFirst().kind() == Reason.Kind.NO_NODE ? reasons : List.of();
            case Choice.On _ -> runs(resource.id())
                    ? List.of()
                    : Bindings.missing(planned.situation().configuration(), resource.id(),
                            this::runs).stream().toList();
            case Choice.OnEach _ -> List.of();
        };
    }

    /** What the agent lacks, if no node may run the resource. Equal answers of nodes make one reason. */
    private static List<Reason> refusals(ResourceView resource, Placement placement) {
        if (!(placement.choice() instanceof Choice.Nowhere(var why))
                || why.getFirst().kind() != Reason.Kind.NO_NODE) {
            return List.of();
        }
        var nodes = new LinkedHashMap<Map<String, String>, List<String>>();
        for (var candidate : placement.candidates()) {
            candidate.reasons().stream().filter(reason -> reason.facts().containsKey("refused")).findFirst()
                    .or(() -> RefusedProbes.ofStart(resource, candidate.node())).ifPresent(reason -> {
                        var facts = new TreeMap<>(reason.facts());
                        facts.remove("node");
                        nodes.computeIfAbsent(facts, _ -> new ArrayList<>()).add(candidate.node().value());
                    });
        }
        return nodes.entrySet().stream().map(same -> {
            var facts = new TreeMap<>(same.getKey());
            facts.put("node", String.join(", ", same.getValue()));
            return new Reason(Reason.Kind.FAILED, facts);
        }).toList();
    }

    /** Why the nodes where its stop has failed are not fenced. */
    private List<Reason> notFenced(ResourceView resource) {
        var reasons = new ArrayList<Reason>();
        resource.history().on().forEach((node, observed) -> {
            if (observed.activity() instanceof Activity.StopFailed
                    && planned.situation().options().fencing().enabled()) {
                fencing = fencing == null ? FencePlan.of(planned.situation()) : fencing;
                fencing.whyNotFenced(node).ifPresent(reasons::add);
            }
        });
        return reasons;
    }

    /** Whether the resource will run after the transition. */
    private boolean runs(ResourceId id) {
        return started.contains(id) || (!stopped.contains(id) && planned.situation().resource(id)
                .filter(resource -> !resource.history().activeNodes().isEmpty()).isPresent());
    }

    private static boolean isAsWanted(ResourceView resource) {
        return resource.history().activeNodes().size() == 1
                && resource.history().on().values().stream().noneMatch(resource::needsRecovery);
    }

    /** The reasons why the resource cannot follow a requested move. */
    private static List<Reason> refusedMove(ResourceView resource, Placement placement) {
        for (var request : resource.requests()) {
            if (request instanceof Request.Move(var to, _, _) && !isOn(placement, to)) {
                var reasons = new ArrayList<Reason>();
                reasons.add(Reason.of(Reason.Kind.MOVE, "to", to.value()));
                placement.candidates().stream().filter(candidate -> candidate.node().equals(to))
                        .map(Candidate::ban).flatMap(java.util.Optional::stream).forEach(reasons::add);
                return List.copyOf(reasons);
            }
        }
        return List.of();
    }

    private static boolean isOn(Placement placement, org.quorate.membership.NodeName node) {
        return placement.choice() instanceof Choice.OnEach(var spots, _)
                ? spots.stream().anyMatch(spot -> spot.node().equals(node))
                : placement.node().filter(node::equals).isPresent();
    }
}
