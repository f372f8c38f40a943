package org.quorate.language;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit.Section;
import org.quorate.model.edit.OptionSets;

/**
 * Prints the configuration in crmsh's form: a head line, then each child on a continuation line.
 * {@link CrmLanguage} reads the output back with the same meaning. An object that the language cannot express
 * is printed as XML.
 */
public final class Printer {

    /** The order in which objects are printed. */
    public enum Arrangement {
        /** Definition order, for files that are loaded again. Ids that the user gave are printed. */
        AS_DEFINED,
        /** Sorted by class and then by id, for display. Only referenced ids are printed. */
        SORTED
    }

    private static final List<String> CLASSES = List.of("node", "rsc_template", "primitive", "bundle",
            "group", "ms",
            "clone", "tag", "location", "rsc_ticket", "role", "acl_target", "alert");
    private static final Comparator<Entry> BY_CLASS = Comparator.comparingInt(Printer::rank)
            .thenComparing(Entry::id);

    private final AgentResolver resolver;

    /** @param agents consulted only if a short agent name could be ambiguous */
    public Printer(AgentKnowledge agents) {
        this.resolver = new AgentResolver(agents);
    }

    /** One object as printed. The text starts with its comment lines. */
    public record Entry(String id, String keyword, String text) {}

    /** The whole configuration; ends with a newline unless it is empty. */
    public String print(Configuration configuration, Arrangement arrangement) {
        var text = new StringBuilder();
        entries(configuration, arrangement).forEach(entry -> text.append(entry.text()).append('\n'));
        return text.toString();
    }

    /**
     * Prints every object with its id. A node's id is its name; an option section's id is that of its set.
     */
    public List<Entry> entries(Configuration configuration, Arrangement arrangement) {
        var objects = new ObjectPrinter(configuration, arrangement, resolver);
        var entries = new ArrayList<Entry>();
        configuration.nodes().forEach(node -> entries.add(objects.node(node)));
        entries.addAll(resources(configuration, objects));
        configuration.constraints().forEach(constraint -> entries.add(objects.constraint(constraint)));
        var last = new ArrayList<Entry>();
        configuration.extras().elements().forEach(section -> last.addAll(objects.kept(section)));
        boolean isSorted = arrangement == Arrangement.SORTED;
        if (isSorted) {
            entries.sort(BY_CLASS);
            last.sort(BY_CLASS);
        }
        if (!configuration.fencing().isEmpty()) {
            entries.add(objects.fencing());
        }
        for (var section : Section.values()) {
            var sets = switch (section) {
                case PROPERTIES -> configuration.properties();
                case RSC_DEFAULTS -> configuration.rscDefaults();
                case OP_DEFAULTS -> configuration.opDefaults();
            };
            (isSorted ? OptionSets.sorted(section, sets) : sets)
                    .forEach(set -> entries.add(objects.options(section, set)));
        }
        entries.addAll(last);
        return entries;
    }

    private static int rank(Entry entry) {
        return CLASSES.indexOf(switch (entry.keyword()) {
            case "colocation", "order" -> "location";
            case "acl_group", "user" -> "acl_target";
            default -> entry.keyword();
        });
    }

    /** Prints the resources. The XML of a container includes its members, so they get no separate entries. */
    private static List<Entry> resources(Configuration configuration, ObjectPrinter objects) {
        var printed = new LinkedHashMap<ResourceId, Entry>();
        var inside = new HashSet<ResourceId>();
        for (var resource : configuration.resources()) {
            var entry = objects.resource(resource);
            printed.put(resource.id(), entry);
            if (isXml(entry)) {
                addMembers(configuration, resource, inside);
            }
        }
        printed.keySet().removeAll(inside);
        return new ArrayList<>(printed.values());
    }

    private static void addMembers(Configuration configuration, Resource container, Set<ResourceId> inside) {
        for (var member : container.members()) {
            if (inside.add(member)) {
                configuration.resource(member).ifPresent(one -> addMembers(configuration, one, inside));
            }
        }
    }

    private static boolean isXml(Entry entry) {
        return entry.text().startsWith("xml ");
    }

    /** Prints one constraint. */
    public Entry constraint(Constraint constraint) {
        return new ObjectPrinter(Configuration.EMPTY, Arrangement.AS_DEFINED, resolver)
                .constraint(constraint);
    }
}
