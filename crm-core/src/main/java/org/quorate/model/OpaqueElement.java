package org.quorate.model;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A configuration element that the model does not interpret. It is kept as written, so a round trip loses
 * nothing.
 *
 * @param text the element's own character data, possibly empty
 * @param layout the comments of an alert or an ACL object
 */
public record OpaqueElement(String name, SortedMap<String, String> attributes, List<OpaqueElement> children,
        String text, Layout layout) {

    public OpaqueElement {
        attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        children = List.copyOf(children);
    }

    public OpaqueElement(String name, SortedMap<String, String> attributes, List<OpaqueElement> children,
            String text) {
        this(name, attributes, children, text, Layout.NONE);
    }

    /** Creates an element from alternating attribute names and values. */
    public static OpaqueElement of(String name, String... namesAndValues) {
        var attributes = new TreeMap<String, String>();
        for (int i = 0; i + 1 < namesAndValues.length; i += 2) {
            attributes.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return new OpaqueElement(name, attributes, List.of(), "");
    }

    public Optional<String> attribute(String key) {
        return Optional.ofNullable(attributes.get(key));
    }

    public OpaqueElement withChildren(List<OpaqueElement> changed) {
        return new OpaqueElement(name, attributes, changed, text, layout);
    }

    public OpaqueElement with(String key, String value) {
        var changed = new TreeMap<>(attributes);
        changed.put(key, value);
        return new OpaqueElement(name, changed, children, text, layout);
    }

    public OpaqueElement withLayout(Layout changed) {
        return new OpaqueElement(name, attributes, children, text, changed);
    }
}
