package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** One parameter of a resource, across all its parameter sets. */
public record Parameter(Resource resource, String name) {

    /** Throws {@link IllegalArgumentException} if the resource has no agent. */
    public Parameter {
        if (sets(resource).isEmpty()) {
            throw new IllegalArgumentException("it has no agent; parameters are those of its members");
        }
    }

    /** Returns empty if the resource has no agent. */
    public static Optional<Parameter> of(Resource resource, String name) {
        return sets(resource).map(_ -> new Parameter(resource, name));
    }

    private static Optional<List<NvSet>> sets(Resource resource) {
        return switch (resource) {
            case Resource.Primitive primitive -> Optional.of(primitive.params());
            case Resource.Derived derived -> Optional.of(derived.params());
            case Resource.Template(var definition) -> Optional.of(definition.params());
            case Resource.Group _,Resource.Clone _,Resource.Bundle _,Resource.Tag _ -> Optional.empty();
        };
    }

    private List<NvSet> sets() {
        return sets(resource).orElseThrow();
    }

    private Resource with(List<NvSet> sets) {
        return switch (resource) {
            case Resource.Primitive primitive -> primitive.withParams(sets);
            case Resource.Derived derived -> new Resource.Derived(derived.id(), derived.template(), sets,
                    derived.meta(), derived.operations(), derived.utilization(), derived.extras());
            case Resource.Template(var definition) -> new Resource.Template(definition.withParams(sets));
            case Resource.Group _,Resource.Clone _,Resource.Bundle _,Resource.Tag _ -> resource;
        };
    }

    /** The parameter's value in each set that defines it, in the order of the sets. */
    public List<String> values() {
        return sets().stream().map(NvSet::values).filter(values -> values.containsKey(name))
                .map(values -> values.getOrDefault(name, "")).toList();
    }

    /** Sets the value in the first set without rules. */
    public Resource set(String value) {
        var sets = new ArrayList<>(sets());
        int plain = 0;
        while (plain < sets.size() && !sets.get(plain).rules().isEmpty()) {
            plain++;
        }
        if (plain == sets.size()) {
            sets.add(NvSet.of(new TreeMap<>()));
        }
        sets.set(plain, sets.get(plain).with(name, value));
        return with(sets);
    }

    /** A copy of the resource with {@code how} applied to each value of the parameter. */
    public Resource rewritten(UnaryOperator<String> how) {
        return with(sets().stream().map(set -> set.values().containsKey(name)
                ? set.with(name, how.apply(set.values().getOrDefault(name, "")))
                : set).toList());
    }

    /** A copy of the resource without the parameter. */
    public Resource removed() {
        return with(sets().stream().map(set -> set.without(name)).toList());
    }
}
