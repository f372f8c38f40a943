package org.quorate.decision.plan;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.decision.situation.History;
import org.quorate.decision.situation.Observed;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.decision.situation.UnansweredProbes;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.policy.Plan;
import org.quorate.state.Activity;

/**
 * Policy restarts all that is ordered after a resource when it stops a surplus copy of it. For an
 * at-least-one resource that is needless, because the copy that stays has run all the time. So it is if the
 * surplus copy is only a probe without an answer.
 */
final class SparedDependents {

    private static final Set<String> CHANGES = Set.of("start", "stop", "promote", "demote", "migrate_to");

    private SparedDependents() {}

    /** The resources that the plan stops, and that policy would leave alone without the surplus copies. */
    static Set<String> of(Situation situation, Plan plan, Function<Situation, Plan> policy) {
        var twice = situation.resources().values().stream().filter(resource -> resource.hasSurplusCopies()
                && isUndisturbed(situation.configuration(), resource)).toList();
        if (twice.isEmpty()) {
            return Set.of();
        }
        var stops = steps(plan, Set.of("stop"));
        var resources = new LinkedHashMap<>(situation.resources());
        twice.forEach(resource -> resources.put(resource.id(), withoutSurplus(resource, stops)));
        var spared = stops.stream().map(stop -> stop.what().resource()).collect(Collectors.toSet());
        twice.forEach(resource -> spared.remove(resource.id().value()));
        if (!spared.isEmpty()) {
            steps(policy.apply(situation.with(resources)), CHANGES)
                    .forEach(step -> spared.remove(step.what().resource()));
        }
        return spared;
    }

    private static boolean isUndisturbed(Configuration configuration, ResourceView resource) {
        return resource.options().exclusivity() == Exclusivity.AT_LEAST_ONE
                ? configuration.cloneOf(resource.id()).isEmpty()
                : !UnansweredProbes.besideAHealthyCopy(configuration, resource.history()).isEmpty();
    }

    private static List<Plan.Step> steps(Plan plan, Set<String> tasks) {
        return plan.steps().stream()
                .filter(step -> !step.what().isPseudo() && tasks.contains(step.what().task())).toList();
    }

    private static ResourceView withoutSurplus(ResourceView resource, List<Plan.Step> stops) {
        var on = new TreeMap<>(resource.history().on());
        on.replaceAll((node, observed) -> stops.stream()
                .anyMatch(stop -> stop.what().resource().equals(resource.id().value())
                        && stop.what().node().equals(node.value()))
                                ? new Observed(observed.known(), new Activity.Inactive(), List.of(),
                                        observed.failures(), Set.of())
                                : observed);
        var history = new History(resource.id(), resource.history().status(), on);
        return history.activeNodes().isEmpty()
                ? resource
                : new ResourceView(resource.primitive(), resource.options(), history, resource.requests(),
                        resource.onFail());
    }
}
