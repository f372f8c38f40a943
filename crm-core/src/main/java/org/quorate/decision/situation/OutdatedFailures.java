package org.quorate.decision.situation;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.Failures;

/**
 * Ignores failures of a start or monitor whose definition has changed since. The change may have fixed the
 * cause.
 */
final class OutdatedFailures {

    private final Situation situation;

    private OutdatedFailures(Situation situation) {
        this.situation = situation;
    }

    static Situation forgotten(Situation situation) {
        var outdated = new OutdatedFailures(situation);
        var changed = new LinkedHashMap<ResourceId, ResourceView>();
        situation.resources().forEach((id, resource) -> outdated.without(resource)
                .ifPresent(view -> changed.put(id, view)));
        if (changed.isEmpty()) {
            return situation;
        }
        var all = new LinkedHashMap<>(situation.resources());
        all.putAll(changed);
        return situation.with(all);
    }

    /** The resource without those failures; empty if it has none. */
    private Optional<ResourceView> without(ResourceView resource) {
        var changed = new TreeMap<NodeName, Observed>();
        resource.history().on().forEach((node, observed) -> {
            var counting = new TreeMap<>(observed.failures());
            counting.entrySet().removeIf(
                    entry -> isOutdated(resource, node, entry.getKey(), entry.getValue()));
            if (counting.size() < observed.failures().size()) {
                changed.put(node, observed.withFailures(counting));
            }
        });
        return changed.isEmpty() ? Optional.empty() : Optional.of(with(resource, changed));
    }

    private boolean isOutdated(ResourceView resource, NodeName node, String key, Failures failure) {
        var then = failure.last().digest();
        return !then.isEmpty() && situation.node(node)
                .filter(view -> !then.equals(Definitions.digest(situation, resource, view, key)))
                .isPresent();
    }

    private static ResourceView with(ResourceView resource, SortedMap<NodeName, Observed> changed) {
        var history = resource.history();
        var on = new TreeMap<>(history.on());
        on.putAll(changed);
        return new ResourceView(resource.primitive(), resource.options(),
                new History(history.resource(), history.status(), on), resource.requests(),
                resource.onFail());
    }
}
