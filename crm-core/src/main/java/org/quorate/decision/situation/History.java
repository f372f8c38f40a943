package org.quorate.decision.situation;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ResourceStatus;

/** The known state of a configured or removed resource on the member nodes. */
public record History(ResourceId resource, ResourceStatus status, SortedMap<NodeName, Observed> on) {

    public History {
        on = Collections.unmodifiableSortedMap(new TreeMap<>(on));
    }

    public Optional<Observed> on(NodeName node) {
        return Optional.ofNullable(on.get(node));
    }

    /** The nodes on which the resource is or may be active, sorted by name. */
    public List<NodeName> activeNodes() {
        return on.entrySet().stream().filter(e -> e.getValue().isActive()).map(Map.Entry::getKey).toList();
    }

    /** The nodes that still need a probe, by name. */
    public List<NodeName> unknownNodes() {
        return on.entrySet().stream().filter(e -> e.getValue().isUnknown()).map(Map.Entry::getKey).toList();
    }

    public boolean isActiveOn(NodeName node) {
        var observed = on.get(node);
        return observed != null && observed.isActive();
    }
}
