package org.quorate.policy.input;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.quorate.cib.Element;

/** Finds the resource sets of a constraint. A template or tag is expanded to a set. */
record ConstraintSets(References references, ResourceNames names) {

    /**
     * One of the two ends of a constraint.
     *
     * @param attribute the attribute that names the resource
     * @param detail the attribute that qualifies this end, such as {@code rsc-role}
     * @param setDetail the equivalent attribute of a set
     */
    record End(String attribute, String detail, String setDetail) {}

    /**
     * The configured sets, or one set per end if an end is a template or tag. Empty for two plain resources.
     */
    List<Element> of(Element constraint, End first, End then) {
        var written = references.children(constraint, "resource_set");
        if (!written.isEmpty()) {
            return written;
        }
        var isExpanded = members(constraint, first).isPresent() || members(constraint, then).isPresent();
        return isExpanded ? List.of(set(constraint, first), set(constraint, then)) : List.of();
    }

    private Optional<List<String>> members(Element constraint, End end) {
        return names.members(constraint.attribute(end.attribute(), ""));
    }

    private Element set(Element constraint, End end) {
        var name = constraint.attribute(end.attribute(), "");
        var members = names.members(name);
        var attributes = new LinkedHashMap<String, String>();
        attributes.put("id", constraint.id() + "-" + name);
        members.ifPresent(_ -> attributes.put("sequential", "false"));
        constraint.attribute(end.detail()).ifPresent(detail -> attributes.put(end.setDetail(), detail));
        return new Element("resource_set", attributes, members.orElse(List.of(name)).stream()
                .map(member -> Element.of("resource_ref", "id", member)).toList(), "");
    }

    static boolean isSequential(Element set) {
        return !set.attribute("sequential", "true").equalsIgnoreCase("false");
    }
}
