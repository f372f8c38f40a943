package org.quorate.membership;

import java.util.List;
import java.util.Map;

/**
 * How well this node and the others reach each other. It is for display; no decision reads it.
 *
 * @param applied the newest entry of the log that each node, this one too, has said that it applied
 * @param incarnations the incarnation under which each other node has last asked for a lease
 */
public record Reach(List<Link> links, Map<NodeName, Long> applied, Map<NodeName, Incarnation> incarnations) {

    public Reach {
        links = List.copyOf(links);
        applied = Map.copyOf(applied);
        incarnations = Map.copyOf(incarnations);
    }
}
