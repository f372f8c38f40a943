package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the sealed values of a configuration. Only the cluster's nodes can decrypt them. */
public final class SealedValues {

    /**
     * One value of a parameter, or of an alert.
     *
     * @param resource the id of the resource, or of the alert
     * @param path its location, such as {@code primitive db params password}
     */
    public record Place(ResourceId resource, String path, String name, String value) {}

    private SealedValues() {}

    public static List<Place> of(Configuration configuration) {
        var ofAlerts = ofAlerts(configuration).stream().filter(found -> ResourceId.isValid(found.alert()))
                .map(found -> new Place(new ResourceId(found.alert()), found.path(), found.name(),
                        found.value()));
        return Stream.concat(places(configuration).filter(place -> Secrets.isSealed(place.value())), ofAlerts)
                .toList();
    }

    public static List<AlertValue> ofAlerts(Configuration configuration) {
        return AlertValue.of(configuration).stream().filter(found -> Secrets.isSealed(found.value()))
                .toList();
    }

    /** All agent parameters, in the order of the configuration. */
    public static Stream<Place> places(Configuration configuration) {
        return configuration.resources().stream().flatMap(resource -> switch (resource) {
            case Resource.Primitive primitive ->
                places(primitive, "primitive", primitive.params(), primitive.operations());
            case Resource.Derived derived ->
                places(derived, "primitive", derived.params(), derived.operations());
            case Resource.Template(var definition) ->
                places(resource, "rsc_template", definition.params(), definition.operations());
            case Resource.Group group -> places(group, "group", group.params(), List.of());
            case Resource.Clone clone -> places(clone, "clone", clone.params(), List.of());
            case Resource.Bundle _,Resource.Tag _ -> Stream.<Place>empty();
        });
    }

    private static Stream<Place> places(Resource resource, String kind, List<NvSet> params,
            List<Operation> operations) {
        var sets = new ArrayList<>(params);
        operations.forEach(operation -> sets.add(operation.params()));
        return sets.stream().flatMap(set -> set.values().entrySet().stream())
                .map(value -> new Place(resource.id(),
                        kind + " " + resource.id() + " params " + value.getKey(), value.getKey(),
                        value.getValue()));
    }
}
