package org.quorate.cib;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.quorate.model.text.TextMap;

/**
 * An XML element of the CIB. Unknown content is kept, so a round trip loses nothing.
 *
 * @param attributes in document order
 * @param text the element's own character data; empty if that is only white space
 * @param comments the element's own comments; they are written before the children
 */
public record Element(String name, SequencedMap<String, String> attributes, List<Element> children,
        String text, List<String> comments) {

    public Element {
        attributes = TextMap.copyOf(attributes);
        children = List.copyOf(children);
        comments = List.copyOf(comments);
    }

    public Element(String name, SequencedMap<String, String> attributes, List<Element> children,
            String text) {
        this(name, attributes, children, text, List.of());
    }

    /** Creates an element from alternating attribute names and values. */
    public static Element of(String name, String... namesAndValues) {
        return new Element(name, TextMap.of(namesAndValues), List.of(), "");
    }

    public boolean is(String expected) {
        return name.equals(expected);
    }

    /** The {@code id} attribute; empty if it is missing. */
    public String id() {
        return attribute("id", "");
    }

    public Optional<String> attribute(String key) {
        return Optional.ofNullable(attributes.get(key));
    }

    public String attribute(String key, String otherwise) {
        return attributes.getOrDefault(key, otherwise);
    }

    /** The first child of that name. */
    public Optional<Element> child(String wanted) {
        for (var child : children) {
            if (child.is(wanted)) {
                return Optional.of(child);
            }
        }
        return Optional.empty();
    }

    /** The children with that name. If all match, the list is not copied. */
    public List<Element> children(String wanted) {
        var same = 0;
        while (same < children.size() && children.get(same).is(wanted)) {
            same++;
        }
        if (same == children.size()) {
            return children;
        }
        var found = new ArrayList<Element>(children.subList(0, same));
        for (var child : children.subList(same, children.size())) {
            if (child.is(wanted)) {
                found.add(child);
            }
        }
        return Collections.unmodifiableList(found);
    }

    public Element with(String key, String value) {
        return new Element(name, TextMap.copyOf(attributes).with(key, value), children, text, comments);
    }

    public Element without(String key) {
        var changed = new LinkedHashMap<>(attributes);
        changed.remove(key);
        return new Element(name, changed, children, text, comments);
    }

    public Element withText(String changed) {
        return new Element(name, attributes, children, changed, comments);
    }

    public Element withChildren(List<Element> changed) {
        return new Element(name, attributes, changed, text, comments);
    }

    public Element withChild(Element added) {
        var changed = new ArrayList<>(children);
        changed.add(added);
        return withChildren(changed);
    }

    public Element withComments(List<String> changed) {
        return new Element(name, attributes, children, text, changed);
    }

    /** This element and all elements inside it, in document order. */
    public Stream<Element> tree() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(Element::tree));
    }
}
