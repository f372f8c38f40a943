package org.quorate.history;

import java.time.Instant;
import java.util.Set;
import org.quorate.model.text.Instants;

/**
 * Selects events. An empty set or transition 0 matches all. A gap matches any resource, node and kind,
 * because a wanted event may be missing there.
 */
public record EventFilter(Instant since, Instant until, Set<String> resources, Set<String> nodes,
        Set<HistoryEvent.Kind> kinds, long transition) {

    public EventFilter {
        resources = Set.copyOf(resources);
        nodes = Set.copyOf(nodes);
        kinds = Set.copyOf(kinds);
    }

    public boolean takes(HistoryEvent event) {
        if (event.at().isBefore(since) || (transition != 0 && event.transition() != transition)) {
            return false;
        }
        if (event.kind() == HistoryEvent.Kind.GAP) {
            return !Instants.parse(event.fact(HistoryEvent.Fact.SINCE)).orElse(Instant.MIN).isAfter(until);
        }
        return !event.at().isAfter(until) && (kinds.isEmpty() || kinds.contains(event.kind()))
                && (resources.isEmpty() || event.resources().stream().anyMatch(resources::contains))
                && (nodes.isEmpty() || nodes.contains(event.node())
                        || (event.kind() == HistoryEvent.Kind.CONFIGURATION
                                && event.resources().stream().anyMatch(nodes::contains)));
    }
}
