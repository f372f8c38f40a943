package org.quorate.crmsh.editing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;

/** Moves the common settings of primitives with the same agent into a resource template. */
public final class SharedTemplate {

    private SharedTemplate() {}

    /** The template, followed by the primitives derived from it. Their effective values do not change. */
    public static List<Resource> of(ResourceId id, List<Resource.Primitive> primitives) {
        var first = primitives.getFirst();
        var params = shared(primitives.stream().map(Resource.Primitive::params).toList());
        var meta = shared(primitives.stream().map(Resource.Primitive::meta).toList());
        // A primitive's operation hides all of the template's with that name, so they move together.
        var operations = first.operations().stream().filter(operation -> primitives.stream()
                .allMatch(one -> named(one, operation.name()).equals(named(first, operation.name()))))
                .toList();
        var resources = new ArrayList<Resource>();
        resources.add(new Resource.Template(
                new Resource.Primitive(id, first.agent(), sets(params), sets(meta), operations)));
        for (var one : primitives) {
            resources.add(Resource.Derived.of(id, one.withParams(without(one.params(), params))
                    .withMeta(without(one.meta(), meta)).withOperations(
                            one.operations().stream().filter(own -> !operations.contains(own)).toList())));
        }
        return resources;
    }

    private static List<Operation> named(Resource.Primitive primitive, String name) {
        return primitive.operations().stream().filter(operation -> operation.name().equals(name)).toList();
    }

    /** The values that all primitives share. Empty if a primitive uses rules, ids or several sets. */
    private static Map<String, String> shared(List<List<NvSet>> all) {
        if (!all.stream().allMatch(sets -> sets.size() == 1 && isPlain(sets.getFirst()))) {
            return Map.of();
        }
        var shared = new LinkedHashMap<>(all.getFirst().getFirst().values());
        all.forEach(sets -> shared.entrySet().retainAll(sets.getFirst().values().entrySet()));
        return Collections.unmodifiableMap(shared);
    }

    private static boolean isPlain(NvSet set) {
        return set.rules().isEmpty() && set.id().isEmpty() && set.pairIds().isEmpty();
    }

    private static List<NvSet> sets(Map<String, String> values) {
        return values.isEmpty() ? List.of() : List.of(NvSet.of(values));
    }

    private static List<NvSet> without(List<NvSet> sets, Map<String, String> shared) {
        if (shared.isEmpty()) {
            return sets;
        }
        var own = sets.getFirst();
        for (var name : shared.keySet()) {
            own = own.without(name);
        }
        return own.isRedundant() ? List.of() : List.of(own);
    }
}
