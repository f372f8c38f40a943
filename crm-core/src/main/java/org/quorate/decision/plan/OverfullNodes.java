package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.decision.plan.Planner.Round;
import org.quorate.decision.plan.PrematureStarts.Wait;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.state.ownership.Claims;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work.Run;

/**
 * Finds the starts that need the capacity of a frozen resource. Policy gives capacity away by priority, and
 * only then finds that the frozen resource stays. Such a start waits until that resource can leave.
 */
final class OverfullNodes {

    private record Need(String node, String attribute) {}

    private OverfullNodes() {}

    /** @param failing the resources that are linked to a failure, and so must not be frozen */
    static List<Wait> waits(Round look, Set<ResourceId> frozen, Set<ResourceId> failing) {
        var situation = look.situation();
        if (frozen.isEmpty() || OptionCatalog.property(situation.configuration(), "placement-strategy")
                .equalsIgnoreCase("default")) {
            return List.of();
        }
        var staying = frozen.stream().map(id -> id.resource().value()).collect(Collectors.toSet());
        var overdrawn = new HashSet<Need>();
        var needs = new HashMap<String, List<Need>>();
        for (var primitive : look.cluster().primitives()) {
            var name = ScheduledResource.withoutNumber(primitive.id());
            var lacking = lacking(primitive);
            needs.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(lacking);
            if (staying.contains(name)) {
                overdrawn.addAll(lacking);
            }
        }
        var waits = new ArrayList<Wait>();
        for (var draft : look.steps().drafts()) {
            if (!draft.isCarried() && draft.work() instanceof Run run && run.isStart()) {
                boolean isFailing = failing.contains(run.resource());
                boolean isBanned = Claims.isMadeBy(situation.state(), run)
                        && (isFailing || !ClaimCheck.isHealthy(situation, run));
                needs.getOrDefault(run.resource().resource().value(), List.of()).stream()
                        .filter(need -> need.node().equals(run.node().value()) && overdrawn.contains(need))
                        .findFirst().filter(_ -> isBanned || !isFailing)
                        .ifPresent(need -> waits.add(new Wait(run.resource(), Reason.of(Reason.Kind.CAPACITY,
                                "node", need.node(), "attribute", need.attribute()), isBanned)));
            }
        }
        return List.copyOf(waits);
    }

    /** What the primitive uses of its assigned node, where the node has too little of it. */
    private static List<Need> lacking(Primitive primitive) {
        return primitive.placement().assignedTo().stream()
                .flatMap(node -> primitive.utilization().entrySet().stream()
                        .filter(use -> use.getValue() > 0
                                && node.capacity().getOrDefault(use.getKey(), 0) < 0)
                        .map(use -> new Need(node.name(), use.getKey())))
                .toList();
    }
}
