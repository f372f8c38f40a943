package org.quorate.node.isolation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.ResourceSet;

/** Orders the stops of an isolation. Resources that depend on each other stop in reverse start order. */
public final class Chains {

    private Chains() {}

    /** Splits the resources into independent chains, each in reverse start order. */
    public static List<List<ResourceId>> backwards(Configuration configuration,
            SortedSet<ResourceId> resources) {
        var before = before(configuration);
        var ordered = new ArrayList<ResourceId>();
        var seen = new TreeSet<ResourceId>();
        resources.forEach(id -> visit(id, before, seen, ordered));
        ordered.retainAll(resources);
        var chainOf = new TreeMap<ResourceId, ResourceId>();
        ordered.forEach(id -> chainOf.put(id, id));
        for (var id : ordered) {
            for (var earlier : reachable(id, before)) {
                merge(chainOf, id, earlier);
            }
        }
        SequencedMap<ResourceId, List<ResourceId>> chains = new LinkedHashMap<>();
        for (var id : ordered.reversed()) {
            chains.computeIfAbsent(chainOf.getOrDefault(id, id), _ -> new ArrayList<>()).add(id);
        }
        return List.copyOf(chains.values());
    }

    private static void merge(Map<ResourceId, ResourceId> chainOf, ResourceId one, ResourceId other) {
        var from = chainOf.get(one);
        var to = chainOf.get(other);
        if (from != null && to != null && !from.equals(to)) {
            chainOf.replaceAll((_, chain) -> chain.equals(from) ? to : chain);
        }
    }

    private static Set<ResourceId> reachable(ResourceId id, Map<ResourceId, Set<ResourceId>> before) {
        var seen = new TreeSet<ResourceId>();
        visit(id, before, seen, new ArrayList<>());
        return seen;
    }

    /**
     * Appends the resources that start before {@code id}, then {@code id}. A cycle is cut where it closes.
     */
    private static void visit(ResourceId id, Map<ResourceId, Set<ResourceId>> before, Set<ResourceId> seen,
            List<ResourceId> ordered) {
        if (!seen.add(id)) {
            return;
        }
        before.getOrDefault(id, Set.of()).forEach(earlier -> visit(earlier, before, seen, ordered));
        ordered.add(id);
    }

    /** For each primitive, the ones that groups and order constraints start before it. */
    private static Map<ResourceId, Set<ResourceId>> before(Configuration configuration) {
        var before = new TreeMap<ResourceId, Set<ResourceId>>();
        for (var resource : configuration.resources()) {
            if (resource instanceof Resource.Group group) {
                for (var i = 1; i < group.members().size(); i++) {
                    var firsts = configuration.primitivesOf(group.members().get(i - 1));
                    var thens = configuration.primitivesOf(group.members().get(i));
                    // Each member is one primitive, or one per instance of a globally unique clone.
                    for (int number = 0; number < thens.size(); number++) {
                        before.computeIfAbsent(thens.get(number), _ -> new TreeSet<>())
                                .add(firsts.get(number));
                    }
                }
            }
        }
        for (var constraint : configuration.constraints()) {
            if (constraint instanceof Constraint.Order order) {
                link(configuration, List.of(order.first().resource()), List.of(order.then().resource()),
                        before);
            } else if (constraint instanceof Constraint.OrderOfSets order) {
                var stages = order.sets().stream().flatMap(Chains::stages).toList();
                for (var i = 1; i < stages.size(); i++) {
                    link(configuration, stages.get(i - 1), stages.get(i), before);
                }
            }
        }
        return before;
    }

    /** The members of a set in start order; those in one list start together. */
    private static Stream<List<ResourceId>> stages(ResourceSet set) {
        return set.isSequential() ? set.members().stream().map(List::of) : Stream.of(set.members());
    }

    private static void link(Configuration configuration, List<ResourceId> firsts, List<ResourceId> thens,
            Map<ResourceId, Set<ResourceId>> before) {
        var earlier = primitives(configuration, firsts);
        for (var then : primitives(configuration, thens)) {
            before.computeIfAbsent(then, _ -> new TreeSet<>()).addAll(earlier);
        }
    }

    private static List<ResourceId> primitives(Configuration configuration, List<ResourceId> ids) {
        return ids.stream().flatMap(id -> configuration.primitivesNamedBy(id).stream()).toList();
    }
}
