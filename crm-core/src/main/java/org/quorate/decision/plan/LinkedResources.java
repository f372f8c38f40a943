package org.quorate.decision.plan;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Location;
import org.quorate.model.Constraint.LocationOfMany;
import org.quorate.model.Constraint.Order;
import org.quorate.model.Constraint.OrderOfSets;
import org.quorate.model.Constraint.Ticket;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;

/** The sets of primitives that are linked by constraints, groups or clones, directly or indirectly. */
final class LinkedResources {

    /** The parent links of a union-find structure. The representative of a set has none. */
    private final Map<ResourceId, ResourceId> next = new HashMap<>();
    private final Map<ResourceId, SortedSet<ResourceId>> members = new HashMap<>();
    private final Configuration configuration;

    private LinkedResources(Configuration configuration) {
        this.configuration = configuration;
    }

    /** The ties of all constraints except locations. */
    static LinkedResources of(Configuration configuration) {
        return of(configuration,
                constraint -> !(constraint instanceof Location || constraint instanceof LocationOfMany));
    }

    /** The ties between resources that must run on the same node. */
    static LinkedResources ofPlaces(Configuration configuration) {
        return of(configuration, constraint -> switch (constraint) {
            case Constraint.Colocation colocation -> colocation.score().isInfinite();
            case Constraint.ColocationOfSets colocation -> colocation.score().isInfinite();
            case Location _,LocationOfMany _,Order _,OrderOfSets _,Ticket _ -> false;
        });
    }

    /** The ties between resources whose places can change each other, by any colocation or by capacity. */
    static LinkedResources ofNeighbours(Configuration configuration) {
        return of(configuration, constraint -> constraint instanceof Constraint.Colocation
                || constraint instanceof Constraint.ColocationOfSets, usingCapacity(configuration));
    }

    private static List<ResourceId> usingCapacity(Configuration configuration) {
        return OptionCatalog.property(configuration, "placement-strategy").equalsIgnoreCase("default")
                ? List.of()
                : configuration.primitives().stream().filter(one -> !one.utilization().isEmpty())
                        .map(Resource::id).toList();
    }

    private static LinkedResources of(Configuration configuration, Predicate<Constraint> counts) {
        return of(configuration, counts, List.of());
    }

    private static LinkedResources of(Configuration configuration, Predicate<Constraint> counts,
            List<ResourceId> alsoTied) {
        var ties = new LinkedResources(configuration);
        ties.tie(alsoTied);
        for (var resource : configuration.resources()) {
            if (!(resource instanceof Resource.Tag || resource instanceof Resource.Template)) {
                ties.tie(List.of(resource.id()));
            }
        }
        for (var constraint : configuration.constraints()) {
            if (counts.test(constraint)) {
                ties.tie(constraint.resources());
            }
        }
        for (var primitive : configuration.instances()) {
            ties.members.computeIfAbsent(ties.representative(primitive.id()), _ -> new TreeSet<>())
                    .add(primitive.id());
        }
        return ties;
    }

    private void tie(List<ResourceId> named) {
        ResourceId first = null;
        for (var id : named) {
            for (var primitive : configuration.primitivesNamedBy(id)) {
                if (first == null) {
                    first = primitive;
                } else {
                    tie(first, primitive);
                }
            }
        }
    }

    private void tie(ResourceId one, ResourceId other) {
        var a = representative(one);
        var b = representative(other);
        if (!a.equals(b)) {
            next.put(a, b);
        }
    }

    /** The same primitive for all that are tied to each other. */
    ResourceId representative(ResourceId id) {
        var last = id;
        for (var then = next.get(last); then != null; then = next.get(last)) {
            last = then;
        }
        if (!last.equals(id)) {
            next.put(id, last);
        }
        return last;
    }

    /** All primitives tied to this one, including itself. */
    SortedSet<ResourceId> of(ResourceId primitive) {
        return members.getOrDefault(representative(primitive), new TreeSet<>(List.of(primitive)));
    }

    /** All primitives tied to any of these. */
    Set<ResourceId> ofAll(Collection<ResourceId> primitives) {
        var all = new HashSet<ResourceId>();
        for (var primitive : primitives) {
            if (!all.contains(primitive)) {
                all.addAll(of(primitive));
            }
        }
        return all;
    }

    boolean areTied(ResourceId one, ResourceId other) {
        return representative(one).equals(representative(other));
    }
}
