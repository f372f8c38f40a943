package org.quorate.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Resource.Derived;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.Resource.Template;

/** Resolves the templates and the {@code id-ref} references of primitives. */
final class WholePrimitives {

    private final Configuration configuration;
    private final Map<ResourceId, Resource> byId;
    /** Built on first use, because references are rare. */
    private @Nullable Map<String, NvSet> sets;

    WholePrimitives(Configuration configuration, Map<ResourceId, Resource> byId) {
        this.configuration = configuration;
        this.byId = byId;
    }

    /** Returns empty if the resource is not a primitive or its template is missing. */
    Optional<Primitive> of(Resource resource) {
        return switch (resource) {
            case Primitive primitive -> Optional.of(filled(primitive));
            case Derived derived -> byId.get(derived.template()) instanceof Template(var definition)
                    ? Optional.of(filled(joined(derived, definition)))
                    : Optional.empty();
            case Template _,Resource.Group _,Resource.Clone _,Resource.Bundle _,Resource.Tag _ ->
                Optional.empty();
        };
    }

    /**
     * Merges a primitive with its template. The primitive's sets come first, so they win among equal scores.
     */
    private static Primitive joined(Derived derived, Primitive template) {
        var operations = new ArrayList<>(derived.operations());
        var own = new HashSet<>(operations.stream().map(Operation::key).toList());
        template.operations().stream().filter(operation -> !own.contains(operation.key()))
                .forEach(operations::add);
        return new Primitive(derived.id(), template.agent(), joined(derived.params(), template.params()),
                joined(derived.meta(), template.meta()), operations,
                joined(derived.utilization(), template.utilization()), derived.extras());
    }

    private static List<NvSet> joined(List<NvSet> own, List<NvSet> others) {
        return Stream.concat(own.stream(), others.stream()).toList();
    }

    private Primitive filled(Primitive primitive) {
        var isWhole = isWhole(primitive.params()) && isWhole(primitive.meta())
                && isWhole(primitive.utilization())
                && primitive.operations().stream().allMatch(operation -> isWhole(operation.params())
                        && isWhole(operation.further()) && isWhole(operation.meta()));
        return isWhole
                ? primitive
                : new Primitive(primitive.id(), primitive.agent(), filled(primitive.params()),
                        filled(primitive.meta()), primitive.operations().stream().map(this::filled).toList(),
                        filled(primitive.utilization()), primitive.extras());
    }

    private Operation filled(Operation operation) {
        return new Operation(operation.name(), operation.attributes(), filled(operation.params()),
                filled(operation.further()), filled(operation.meta()), operation.extras());
    }

    private static boolean isWhole(List<NvSet> sets) {
        return sets.stream().allMatch(WholePrimitives::isWhole);
    }

    private static boolean isWhole(NvSet set) {
        return set.extras().isEmpty();
    }

    private List<NvSet> filled(List<NvSet> sets) {
        return sets.stream().map(this::filled).toList();
    }

    private NvSet filled(NvSet set) {
        if (isWhole(set)) {
            return set;
        }
        var elsewhere = set.reference().map(id -> sets().get(id)).filter(found -> !found.equals(set));
        if (elsewhere.isPresent()) {
            return withPairs(elsewhere.get());
        }
        return withPairs(set);
    }

    /** A reference takes the value of its target, and also the name unless it has its own. */
    private NvSet withPairs(NvSet set) {
        var values = new TreeMap<>(set.values());
        for (var pair : set.extras().elements()) {
            pair.attribute("id-ref").ifPresent(id -> all().forEach(other -> other.pairIds()
                    .forEach((name, pairId) -> {
                        if (pairId.equals(id)) {
                            values.putIfAbsent(pair.attribute("name").orElse(name),
                                    other.values().getOrDefault(name, ""));
                        }
                    })));
        }
        return new NvSet(set.id(), set.score(), set.rules(), values);
    }

    /** All sets that have an id. */
    private Map<String, NvSet> sets() {
        var known = sets;
        if (known == null) {
            var found = new HashMap<String, NvSet>();
            all().filter(set -> !set.id().isEmpty()).forEach(set -> found.putIfAbsent(set.id(), set));
            sets = found;
            return found;
        }
        return known;
    }

    private Stream<NvSet> all() {
        var ofResources = configuration.resources().stream().flatMap(resource -> switch (resource) {
            case Primitive primitive -> of(primitive);
            case Template(var definition) -> of(definition);
            case Derived derived -> Stream.of(derived.params(), derived.meta(), derived.utilization())
                    .flatMap(List::stream);
            case Resource.Group group -> Stream.of(group.params(), group.meta()).flatMap(List::stream);
            case Resource.Clone clone -> Stream.of(clone.params(), clone.meta()).flatMap(List::stream);
            case Resource.Bundle bundle -> bundle.meta().stream();
            case Resource.Tag _ -> Stream.<NvSet>empty();
        });
        var others = Stream.of(configuration.properties(), configuration.rscDefaults(),
                configuration.opDefaults()).flatMap(List::stream);
        return Stream.concat(ofResources, others);
    }

    private static Stream<NvSet> of(Primitive primitive) {
        var ofOperations = primitive.operations().stream()
                .flatMap(operation -> Stream.concat(Stream.of(operation.params()),
                        Stream.concat(operation.further().stream(), operation.meta().stream())));
        return Stream.concat(Stream.of(primitive.params(), primitive.meta(), primitive.utilization())
                .flatMap(List::stream), ofOperations);
    }
}
