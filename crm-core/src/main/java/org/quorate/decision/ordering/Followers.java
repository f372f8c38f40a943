package org.quorate.decision.ordering;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.decision.actions.Draft;

/** Finds what waits for a draft in a plan's orderings. */
public final class Followers {

    private final Map<Draft, List<Draft>> direct = new HashMap<>();

    public Followers(List<Edge> edges) {
        edges.forEach(edge -> direct.computeIfAbsent(edge.first(), _ -> new ArrayList<>()).add(edge.then()));
    }

    /** These drafts, and all that wait for them along a path of drafts that {@code through} accepts. */
    public Set<Draft> reached(Collection<Draft> from, Predicate<Draft> through) {
        var reached = new HashSet<>(from);
        var open = new ArrayList<>(reached);
        while (!open.isEmpty()) {
            for (var then : direct.getOrDefault(open.removeLast(), List.of())) {
                if (through.test(then) && reached.add(then)) {
                    open.add(then);
                }
            }
        }
        return reached;
    }
}
