package org.quorate.model;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.quorate.model.Resource.Primitive;

/**
 * An index of a configuration's resources by id.
 *
 * @param containers the group, clone or bundle of each member
 * @param primitives with templates and references resolved, in order of definition
 * @param instances the primitives, with one numbered entry per instance of a globally unique clone
 */
record ResourceIndex(Map<ResourceId, Resource> byId, Map<ResourceId, Resource> containers,
        SequencedMap<ResourceId, Primitive> primitives, SequencedMap<ResourceId, Primitive> instances) {

    ResourceIndex {
        byId = Collections.unmodifiableMap(byId);
        containers = Collections.unmodifiableMap(containers);
        primitives = Collections.unmodifiableSequencedMap(primitives);
        instances = Collections.unmodifiableSequencedMap(instances);
    }

    static ResourceIndex of(Configuration configuration) {
        var byId = new HashMap<ResourceId, Resource>();
        var containers = new HashMap<ResourceId, Resource>();
        var bundled = new HashSet<ResourceId>();
        for (var resource : configuration.resources()) {
            byId.putIfAbsent(resource.id(), resource);
            resource.members().forEach(member -> containers.putIfAbsent(member, resource));
            if (resource instanceof Resource.Bundle) {
                bundled.addAll(resource.members());
            }
        }
        var whole = new WholePrimitives(configuration, byId);
        var primitives = new LinkedHashMap<ResourceId, Primitive>();
        for (var resource : configuration.resources()) {
            if (!bundled.contains(resource.id())) {
                whole.of(resource).ifPresent(found -> primitives.putIfAbsent(found.id(), found));
            }
        }
        return new ResourceIndex(byId, containers, primitives, instances(primitives, containers));
    }

    /** The container of an instance is that of its resource. */
    private static SequencedMap<ResourceId, Primitive> instances(
            SequencedMap<ResourceId, Primitive> primitives, Map<ResourceId, Resource> containers) {
        var instances = new LinkedHashMap<ResourceId, Primitive>();
        for (var primitive : primitives.values()) {
            int count = count(primitive.id(), containers);
            if (count == 0) {
                instances.put(primitive.id(), primitive);
            }
            for (int number = 0; number < count; number++) {
                var id = primitive.id().instance(number);
                instances.put(id, primitive.withId(id));
                containers.put(id, Objects.requireNonNull(containers.get(primitive.id())));
            }
        }
        return instances;
    }

    private static int count(ResourceId id, Map<ResourceId, Resource> containers) {
        return switch (containers.get(id)) {
            case Resource.Clone clone -> Instances.count(clone);
            case Resource.Group group -> count(group.id(), containers);
            case null, default -> 0;
        };
    }
}
