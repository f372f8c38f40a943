package org.quorate.model;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parts of an object that have no field of their own: attributes such as {@code description},
 * uninterpreted elements, and the layout.
 */
public record Extras(SortedMap<String, String> attributes, List<OpaqueElement> elements, Layout layout) {

    public static final Extras NONE = new Extras(new TreeMap<>(), List.of());

    public Extras {
        attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        elements = List.copyOf(elements);
    }

    public Extras(SortedMap<String, String> attributes, List<OpaqueElement> elements) {
        this(attributes, elements, Layout.NONE);
    }

    /** Whether there are no attributes and no elements. The layout is ignored. */
    public boolean isEmpty() {
        return attributes.isEmpty() && elements.isEmpty();
    }

    public Optional<String> attribute(String name) {
        return Optional.ofNullable(attributes.get(name));
    }

    /** The first element of that name. */
    public Optional<OpaqueElement> element(String name) {
        return elements.stream().filter(element -> element.name().equals(name)).findFirst();
    }

    public Extras with(String name, String value) {
        var changed = new TreeMap<>(attributes);
        changed.put(name, value);
        return new Extras(changed, elements, layout);
    }

    public Extras with(OpaqueElement element) {
        var changed = new java.util.ArrayList<>(elements);
        changed.add(element);
        return new Extras(attributes, changed, layout);
    }

    public Extras withElements(List<OpaqueElement> changed) {
        return new Extras(attributes, changed, layout);
    }

    public Extras withLayout(Layout changed) {
        return changed.isEmpty() && layout.isEmpty() ? this : new Extras(attributes, elements, changed);
    }

    /** Records the order in which the names of a list were written; see {@link Layout#orders}. */
    public Extras withOrder(String list, Collection<String> names) {
        return withLayout(layout.withOrder(list, names));
    }

    public boolean hasOrder() {
        return !layout.orders().isEmpty();
    }

    Extras fitted(String list, Collection<String> names) {
        return withLayout(layout.fitted(list, names));
    }
}
