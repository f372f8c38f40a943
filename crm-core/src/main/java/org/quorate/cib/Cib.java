package org.quorate.cib;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A whole CIB: its configuration and its status. */
public final class Cib {

    /** The attribute of a {@code node_state} that names its writer, and our daemon's name there. */
    public static final String ORIGIN = "crm-debug-origin";
    public static final String DAEMON = "quorated";

    private static final Element NONE = Element.of("none");

    private final Element root;
    private final Map<String, Element> byId = new HashMap<>();

    public Cib(Element root) {
        this.root = root;
        configuration().children().forEach(this::index);
    }

    private void index(Element element) {
        if (!element.id().isEmpty()) {
            byId.putIfAbsent(element.id(), element);
        }
        element.children().forEach(this::index);
    }

    public Element root() {
        return root;
    }

    public Element configuration() {
        return root.child("configuration").orElse(NONE);
    }

    public Element status() {
        return root.child("status").orElse(NONE);
    }

    /**
     * A section of the configuration, such as {@code resources}; an empty element if the section is missing.
     */
    public Element section(String name) {
        return configuration().child(name).orElse(NONE);
    }

    /** The first element of the configuration with that id, in document order. */
    public Optional<Element> byId(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** The children of {@code <status>}, one per node. */
    public List<Element> nodeStates() {
        return status().children("node_state");
    }

    /** Whether a Quorate cluster wrote the status. */
    public boolean isOfQuorate() {
        return nodeStates().stream().anyMatch(state -> state.attribute(ORIGIN, "").equals(DAEMON));
    }
}
