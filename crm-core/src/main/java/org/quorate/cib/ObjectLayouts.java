package org.quorate.cib;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.Configuration;
import org.quorate.model.edit.Layouts;

/**
 * Copies comments and unreferenced ids from a CIB into the layouts of its objects. Restores the ids when the
 * CIB is written.
 */
final class ObjectLayouts {

    /** The elements whose children are objects of the crm language. */
    static final Set<String> SECTIONS = Set.of("crm_config", "nodes", "resources", "constraints", "tags",
            "rsc_defaults", "op_defaults", "acls", "alerts");

    /** The elements whose ids are generated unless the user gives them. */
    private static final Set<String> GENERATED = Set.of("instance_attributes", "meta_attributes",
            "utilization", "nvpair", "op", "rule", "expression", "date_expression", "date_spec", "duration",
            "rsc_expression", "op_expression", "resource_set", "fencing-level", "port-mapping",
            "storage-mapping");

    private final Map<String, List<String>> comments = new HashMap<>();
    private final Map<String, Map<String, String>> ids = new HashMap<>();

    private ObjectLayouts() {}

    /** Adds comments and ids to a configuration that was read from the element. */
    static Configuration read(Element source, Configuration configuration) {
        var found = new ObjectLayouts();
        found.collect("", source, ConfigurationCib.element(configuration));
        return found.comments.isEmpty() && found.ids.isEmpty()
                ? configuration
                : Layouts.ofObjects((key, layout) -> layout.withIds(found.ids.getOrDefault(key, Map.of()))
                        .withComments(found.comments.getOrDefault(key, List.of()))).in(configuration);
    }

    /** Walks the source and the generated XML side by side. */
    private void collect(String owner, Element source, Element generated) {
        if (!owner.isEmpty() && !source.comments().isEmpty()) {
            comments.computeIfAbsent(owner, _ -> new ArrayList<>()).addAll(source.comments());
        }
        if (GENERATED.contains(source.name()) && !source.id().isEmpty() && !generated.id().isEmpty()
                && !source.id().equals(generated.id())) {
            ids.computeIfAbsent(owner, _ -> new HashMap<>()).put(generated.id(), source.id());
        }
        var unmatched = new HashMap<List<String>, List<Element>>();
        for (var child : generated.children()) {
            unmatched.computeIfAbsent(identity(generated, child), _ -> new ArrayList<>()).add(child);
        }
        for (var child : source.children()) {
            var same = unmatched.get(identity(source, child));
            collect(key(source, child).orElse(owner), child,
                    same == null || same.isEmpty() ? Element.of(child.name()) : same.removeFirst());
        }
    }

    private static List<String> identity(Element parent, Element child) {
        return List.of(child.name(), key(parent, child).orElse(child.attribute("name", "")));
    }

    /** The child's key for {@link Layouts#ofObjects}; empty if the child is only a part of an object. */
    private static Optional<String> key(Element parent, Element child) {
        return switch (child.name()) {
            case "node" -> Optional.of("node " + child.attribute("uname", ""));
            case "fencing-topology" -> Optional.of(child.name());
            case "primitive", "group" -> Optional.of(child.id());
            default -> SECTIONS.contains(parent.name()) ? Optional.of(child.id()) : Optional.empty();
        };
    }

    /** Replaces generated ids with the kept ones. A kept id that is taken by now gets a number. */
    static Element withIds(Element written, Map<String, String> kept) {
        if (kept.isEmpty()) {
            return written;
        }
        var taken = new Ids();
        written.tree().filter(one -> !GENERATED.contains(one.name()) || !kept.containsKey(one.id()))
                .forEach(one -> taken.given(one.id()));
        return renamed(written, kept, taken);
    }

    private static Element renamed(Element element, Map<String, String> kept, Ids taken) {
        var id = GENERATED.contains(element.name()) ? kept.get(element.id()) : null;
        var head = id == null ? element : element.with("id", taken.made(id));
        return head
                .withChildren(element.children().stream().map(child -> renamed(child, kept, taken)).toList());
    }
}
