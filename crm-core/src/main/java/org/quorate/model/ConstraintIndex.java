package org.quorate.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An index of a configuration's constraints, by their ids and by the ids that they name. */
final class ConstraintIndex {

    private final List<Constraint> constraints;
    private final Map<ResourceId, Constraint> byId = new HashMap<>();
    private final Map<ResourceId, List<Integer>> placesByNamed = new HashMap<>();

    ConstraintIndex(List<Constraint> constraints) {
        this.constraints = constraints;
        for (int place = 0; place < constraints.size(); place++) {
            var constraint = constraints.get(place);
            byId.putIfAbsent(constraint.id(), constraint);
            for (var named : constraint.resources()) {
                placesByNamed.computeIfAbsent(named, _ -> new ArrayList<>()).add(place);
            }
        }
    }

    Optional<Constraint> get(ResourceId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** The constraints that name any of these ids, in order of definition. */
    List<Constraint> naming(Stream<ResourceId> ids) {
        return ids.flatMap(id -> placesByNamed.getOrDefault(id, List.of()).stream()).sorted().distinct()
                .map(constraints::get).toList();
    }
}
