package org.quorate.policy.input;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.quorate.cib.Element;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;

/** Resolves the names in constraints: resources, templates and tags. */
final class ResourceNames {

    private final Cluster cluster;
    /**
     * Maps the history name of a cloned primitive to its clone. The name without a number is present only
     * after a history has used it. It is never present for a cloned group or a globally unique clone.
     */
    private final Map<String, ScheduledResource> inClones = new HashMap<>();
    private final SequencedMap<String, List<String>> templates = new LinkedHashMap<>();

    ResourceNames(Cluster cluster) {
        this.cluster = cluster;
        cluster.resources().forEach(this::index);
        cluster.cib().section("resources").children().forEach(this::indexTemplates);
    }

    private void index(ScheduledResource resource) {
        switch (resource) {
            case Clone clone -> clone.children().forEach(instance -> indexInstance(instance, clone));
            case Bundle bundle -> bundle.inside().ifPresent(this::index);
            default -> {
                // Other resources are found by their own ids.
            }
        }
    }

    private void indexInstance(ScheduledResource resource, Clone clone) {
        if (resource instanceof Primitive primitive) {
            inClones.putIfAbsent(primitive.historyName(), clone);
        }
        resource.children().forEach(child -> indexInstance(child, clone));
    }

    private void indexTemplates(Element element) {
        element.attribute("template").ifPresent(template -> templates
                .computeIfAbsent(template, _ -> new ArrayList<>()).add(element.id()));
        element.children().stream()
                .filter(child -> child.is("primitive") || child.is("group"))
                .forEach(this::indexTemplates);
    }

    Optional<ScheduledResource> resource(String name) {
        return cluster.resource(name).or(() -> Optional.ofNullable(inClones.get(name)));
    }

    /** The members of a template or tag; empty for a resource or an unknown name. */
    Optional<List<String>> members(String name) {
        if (resource(name).isPresent()) {
            return Optional.empty();
        }
        return Optional.ofNullable(templates.get(name))
                .or(() -> Optional.ofNullable(cluster.tags().get(name)));
    }

    /** The resources of a set, in order. An unknown name is skipped, with a warning. */
    List<ScheduledResource> of(Element set, String constraint) {
        var result = new ArrayList<ScheduledResource>();
        for (var reference : set.children("resource_ref")) {
            for (var name : members(reference.id()).orElse(List.of(reference.id()))) {
                named(name, constraint).ifPresent(result::add);
            }
        }
        return result;
    }

    /** Finds a resource. An unknown name gives an empty result and a warning. */
    Optional<ScheduledResource> named(String name, String constraint) {
        var found = resource(name);
        if (found.isEmpty()) {
            cluster.warnings().add("constraint " + constraint + " names '" + name
                    + "', which is not a resource; that name is ignored");
        }
        return found;
    }
}
