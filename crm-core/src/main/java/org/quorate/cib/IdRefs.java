package org.quorate.cib;

import java.util.List;
import org.quorate.model.Configuration;

/**
 * Resolves references as crmsh does. {@code $id-ref=web} may name an object instead of its set, rule or
 * operations, and {@code @port} may name a pair instead of its id. The target must be unique.
 */
public final class IdRefs {

    private final List<Element> all;

    private IdRefs(Element root) {
        all = root.tree().filter(one -> !one.id().isEmpty()).toList();
    }

    /** Makes each reference name an id, and fixes the generated ids that are referred to. */
    public static Configuration resolved(Configuration configuration) {
        var root = ConfigurationCib.element(configuration);
        return ConfigurationReader.configuration(new IdRefs(root).resolve(root));
    }

    private Element resolve(Element element) {
        return element.attribute("id-ref").map(name -> element.with("id-ref", target(element.name(), name)))
                .orElse(element).withChildren(element.children().stream().map(this::resolve).toList());
    }

    private String target(String kind, String name) {
        var named = all.stream().filter(one -> one.id().equals(name)).toList();
        if (named.stream().anyMatch(one -> one.is(kind))) {
            return name;
        }
        var found = kind.equals("nvpair")
                ? all.stream().filter(one -> one.is(kind) && one.attribute("name", "").equals(name))
                : named.stream().flatMap(one -> one.children(kind).stream());
        var ids = found.map(Element::id).filter(id -> !id.isEmpty()).toList();
        return ids.size() == 1 ? ids.getFirst() : name;
    }
}
