package org.quorate.crmsh.editing;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.cib.Element;
import org.quorate.language.Printer;

/** Takes some objects out of a {@code <configuration>} element, and puts them back. */
public final class XmlParts {

    private static final Set<String> REQUIRED = Set.of("crm_config", "nodes", "resources", "constraints");

    private final Set<String> nodes = new HashSet<>();
    private final Set<String> ids = new HashSet<>();

    public XmlParts(List<Printer.Entry> chosen) {
        chosen.forEach(entry -> (entry.keyword().equals("node") ? nodes : ids).add(entry.id()));
    }

    /**
     * Extracts the chosen objects. A member of a group or clone is returned inside its outermost container.
     */
    public Element chosen(Element configuration) {
        return configuration.withChildren(configuration.children().stream()
                .map(section -> section.withChildren(
                        section.children().stream().filter(object -> isChosen(section, object)).toList()))
                .filter(section -> REQUIRED.contains(section.name()) || !section.children().isEmpty())
                .toList());
    }

    /** Replaces the chosen objects with those in {@code edited}. */
    public Element replaced(Element configuration, Element edited) {
        var sections = new LinkedHashMap<String, Element>();
        configuration.children().forEach(section -> sections.put(section.name(), section.withChildren(
                section.children().stream().filter(object -> !isChosen(section, object)).toList())));
        edited.children().forEach(section -> sections.merge(section.name(), section, (kept, added) -> kept
                .withChildren(Stream.concat(kept.children().stream(), added.children().stream()).toList())));
        return configuration.withChildren(List.copyOf(sections.values()));
    }

    private boolean isChosen(Element section, Element object) {
        return switch (section.name()) {
            case "nodes" -> nodes.contains(object.attribute("uname", ""));
            case "resources" -> holdsChosen(object);
            case "fencing-topology" -> ids.contains("fencing_topology");
            default -> ids.contains(object.id()) || ids.contains(section.name());
        };
    }

    private boolean holdsChosen(Element resource) {
        return ids.contains(resource.id()) || resource.children().stream().anyMatch(this::holdsChosen);
    }
}
