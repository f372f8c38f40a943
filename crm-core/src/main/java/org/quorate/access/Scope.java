package org.quorate.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.cib.Element;

/**
 * The elements of the CIB that somebody may write. As in Pacemaker, a rule holds for all inside the element
 * that it selects, until a rule for something further in says otherwise.
 *
 * @param writable XPaths
 * @param readOnly XPaths
 */
record Scope(List<String> writable, List<String> readOnly) {

    /** The right {@code operate}. A location that turns probes off could cause two owners. */
    static final Scope OPERATING = new Scope(List.of(
            "//resources//meta_attributes/nvpair[not(ancestor::op)][@name='target-role' or "
                    + "@name='is-managed' or @name='maintenance']",
            "//nodes/node/instance_attributes/nvpair[@name='standby' or @name='maintenance']",
            "//crm_config//nvpair[@name='maintenance-mode']",
            "//rsc_location[starts-with(@id,'cli-') and not(@resource-discovery)]"), List.of());

    /** These come and go with what they hold, and mean nothing by themselves. */
    private static final Set<String> HOLDERS = Set.of("meta_attributes", "instance_attributes",
            "cluster_property_set", "utilization", "node", "op_defaults", "rsc_defaults");

    /** An element in its tree. */
    private record Found(Element element, List<Integer> way, Marks marks, boolean isWritable) {

        SequencedMap<String, Found> children() {
            var children = new LinkedHashMap<String, Found>();
            var seen = new HashMap<String, Integer>();
            for (var child : element.children()) {
                var further = new ArrayList<>(way);
                further.add(children.size());
                var name = child.name() + " " + child.attribute("name", child.id());
                children.put(name + " " + seen.merge(name, 1, Integer::sum),
                        marks.found(child, further, isWritable));
            }
            return children;
        }

        String text() {
            return (element.name() + " " + element.id()).strip();
        }
    }

    private record Marks(Set<List<Integer>> writable, Set<List<Integer>> readOnly) {

        Found found(Element element, List<Integer> way, boolean isInWritable) {
            return new Found(element, way, this,
                    writable.contains(way) || (isInWritable && !readOnly.contains(way)));
        }
    }

    /** The first element that differs between two CIBs, and may not. */
    Optional<String> breach(Element before, Element after, Selector selector) {
        return breach(root(before, selector), root(after, selector));
    }

    private Found root(Element cib, Selector selector) {
        return new Marks(selected(cib, writable, selector), selected(cib, readOnly, selector)).found(cib,
                List.of(), false);
    }

    private static Set<List<Integer>> selected(Element cib, List<String> paths, Selector selector) {
        return paths.isEmpty()
                ? Set.of()
                : Set.copyOf(selector.select(cib, String.join(" | ", paths)).orElse(List.of()));
    }

    private static Optional<String> breach(Found before, Found after) {
        if (before.element().equals(after.element())) {
            return Optional.empty();
        }
        var was = before.children();
        var is = after.children();
        boolean isSame = before.element().withChildren(List.of())
                .equals(after.element().withChildren(List.of()))
                && order(before, after).equals(order(after, before));
        if (!isSame && !(before.isWritable() && after.isWritable())) {
            return Optional.of(before.text());
        }
        return Stream.concat(
                was.entrySet().stream()
                        .map(child -> is.containsKey(child.getKey())
                                ? breach(child.getValue(), is.get(child.getKey()))
                                : breach(child.getValue())),
                is.entrySet().stream().filter(child -> !was.containsKey(child.getKey()))
                        .map(child -> breach(child.getValue())))
                .flatMap(Optional::stream).findFirst();
    }

    /**
     * The order of resources matters, and that of sets of one kind. That of a set's values does not, nor
     * whether the operations stand before the meta attributes.
     */
    private static List<String> order(Found parent, Found other) {
        var others = other.children();
        return parent.children().keySet().stream()
                .filter(name -> others.containsKey(name) && !name.startsWith("nvpair "))
                .sorted(Comparator.comparing(
                        name -> parent.element().is("resources") ? "" : name.substring(0, name.indexOf(' '))))
                .toList();
    }

    /** For an element that is added or removed. */
    private static Optional<String> breach(Found whole) {
        var element = whole.element();
        boolean isHolder = HOLDERS.contains(element.name())
                && Set.of("id", "uname").containsAll(element.attributes().keySet())
                && !(element.is("node") && element.children().isEmpty());
        return whole.isWritable() || isHolder
                ? whole.children().values().stream().flatMap(child -> breach(child).stream()).findFirst()
                : Optional.of(whole.text());
    }
}
