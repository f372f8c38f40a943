package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Extras;
import org.quorate.model.FencingLevel;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit.Section;

/**
 * Computes the edits from one configuration to another. It works object by object, so concurrent changes to
 * other objects survive. If such edits cannot express the change, it replaces the whole configuration.
 */
public final class Difference {

    private final Configuration from;
    private final Configuration to;
    private final List<ConfigurationEdit> edits = new ArrayList<>();

    private Difference(Configuration from, Configuration to) {
        this.from = from;
        this.to = to;
    }

    /** Returns no edits if the two differ only in the order of their objects. */
    public static List<ConfigurationEdit> between(Configuration from, Configuration target) {
        var to = Layouts.withIdsOf(from, target);
        var wanted = normal(to);
        if (normal(from).equals(wanted)) {
            return List.of();
        }
        var difference = new Difference(from, to);
        difference.find();
        return ConfigurationEdits.apply(from, difference.edits) instanceof EditResult.Edited(var result)
                && normal(result).equals(wanted)
                        ? List.copyOf(difference.edits)
                        : List.of(new ConfigurationEdit.Replace(to));
    }

    private void find() {
        var gone = new ArrayList<ResourceId>();
        from.constraints().stream().map(Constraint::id)
                .filter(id -> to.constraint(id).isEmpty() && to.resource(id).isEmpty()).forEach(gone::add);
        from.resources().stream().map(Resource::id)
                .filter(id -> to.resource(id).isEmpty() && to.constraint(id).isEmpty()).forEach(gone::add);
        from.extras().elements().stream().filter(element -> !isKept(element)).map(Difference::nameOf)
                .filter(ResourceId::isValid).map(ResourceId::new).forEach(gone::add);
        if (!gone.isEmpty()) {
            edits.add(new ConfigurationEdit.Delete(gone));
        }
        // A deletion also removes constraints and empty groups; these edits restore those that should stay.
        var afterwards = ConfigurationEdits.apply(from, edits) instanceof EditResult.Edited(var left)
                ? left
                : from;
        to.resources().stream().filter(one -> !afterwards.resource(one.id()).equals(Optional.of(one)))
                .forEach(resource -> edits.add(new ConfigurationEdit.PutResource(resource)));
        to.constraints().stream().filter(one -> !afterwards.constraint(one.id()).equals(Optional.of(one)))
                .forEach(constraint -> edits.add(new ConfigurationEdit.PutConstraint(constraint)));
        if (!afterwards.fencing().equals(to.fencing())) {
            edits.add(new ConfigurationEdit.SetFencing(to.fencing()));
        }
        to.extras().elements().stream().filter(element -> !afterwards.extras().elements().contains(element))
                .forEach(element -> edits.add(new ConfigurationEdit.PutForeign(element)));
        nodes();
        section(Section.PROPERTIES, from.properties(), to.properties());
        section(Section.RSC_DEFAULTS, from.rscDefaults(), to.rscDefaults());
        section(Section.OP_DEFAULTS, from.opDefaults(), to.opDefaults());
    }

    private boolean isKept(OpaqueElement element) {
        return to.extras().elements().stream().anyMatch(other -> nameOf(other).equals(nameOf(element)));
    }

    private static String nameOf(OpaqueElement element) {
        return element.attribute("id").orElse(element.name());
    }

    private void nodes() {
        var names = new java.util.TreeSet<NodeName>();
        from.nodes().forEach(node -> names.add(node.name()));
        to.nodes().forEach(node -> names.add(node.name()));
        for (var name : names) {
            var before = attributes(from, name);
            var after = attributes(to, name);
            before.keySet().stream().filter(key -> !after.containsKey(key))
                    .forEach(key -> edits.add(new ConfigurationEdit.UnsetNodeAttribute(name, key)));
            to.node(name).filter(node -> !isBare(node) || from.node(name).isPresent())
                    .filter(node -> !differsOnlyInAttributes(node, from.node(name)))
                    .ifPresent(node -> edits.add(new ConfigurationEdit.PutNode(node)));
            after.forEach((key, value) -> {
                if (!value.equals(before.get(key))) {
                    edits.add(new ConfigurationEdit.SetNodeAttribute(name, key, value));
                }
            });
        }
    }

    /** Whether the old and new node entries differ only in their attribute values. */
    private static boolean differsOnlyInAttributes(NodeEntry node, Optional<NodeEntry> before) {
        return node.utilization().equals(before.map(NodeEntry::utilization).orElse(List.of()))
                && node.extras().equals(before.map(NodeEntry::extras).orElse(Extras.NONE))
                && node.attributes().extras().isEmpty()
                && keepsLayout(before.map(NodeEntry::attributes).orElse(NvSet.of(Map.of())),
                        node.attributes());
    }

    private static Map<String, String> attributes(Configuration configuration, NodeName name) {
        return new TreeMap<>(configuration.node(name).map(NodeEntry::attributes)
                .orElse(NvSet.of(new TreeMap<>())).values());
    }

    private void section(Section section, List<NvSet> before, List<NvSet> after) {
        var gone = new HashSet<String>();
        before.forEach(set -> gone.addAll(set.values().keySet()));
        after.forEach(set -> gone.removeAll(set.values().keySet()));
        if (!gone.isEmpty()) {
            edits.add(new ConfigurationEdit.UnsetValues(section, gone.stream().sorted().toList()));
        }
        for (var set : after) {
            if (!before.contains(set)) {
                var update = changed(set, before);
                edits.add(new ConfigurationEdit.SetValues(section,
                        after.size() > 1 ? OptionSets.forDefaultSet(section, update) : update));
            }
        }
    }

    /** The changed values of a set, or all of them if their order changes. */
    private static NvSet changed(NvSet set, List<NvSet> before) {
        var old = before.stream().filter(other -> other.id().equals(set.id())
                && other.rules().equals(set.rules())).findFirst();
        var values = new TreeMap<>(set.values());
        old.filter(known -> keepsLayout(known, set))
                .ifPresent(known -> known.values().forEach(values::remove));
        return set.withValues(values);
    }

    /** Sorts a configuration for comparison. */
    private static Configuration normal(Configuration configuration) {
        return new Configuration(
                configuration.nodes().stream().filter(node -> !isBare(node))
                        .sorted(Comparator.comparing(NodeEntry::name)).toList(),
                configuration.resources().stream().sorted(Comparator.comparing(Resource::id)).toList(),
                configuration.constraints().stream().sorted(Comparator.comparing(Constraint::id)).toList(),
                normal(Section.PROPERTIES, configuration.properties()),
                normal(Section.RSC_DEFAULTS, configuration.rscDefaults()),
                normal(Section.OP_DEFAULTS, configuration.opDefaults()),
                configuration.fencing().stream().sorted(Comparator.comparing(FencingLevel::toString))
                        .toList(),
                // The crm language cannot express the attributes of the configuration element.
                Extras.NONE.withElements(configuration.extras().elements()));
    }

    private static List<NvSet> normal(Section section, List<NvSet> sets) {
        return OptionSets.sorted(section, sets).stream().filter(set -> !set.isRedundant())
                .map(set -> set.id().equals(section.usualId())
                        ? new NvSet("", set.score(), set.rules(), set.values(), set.pairIds(), set.extras())
                        : set)
                .toList();
    }

    private static boolean isBare(NodeEntry node) {
        return node.attributes().isRedundant() && node.utilization().isEmpty() && node.extras().isEmpty();
    }

    /** Whether setting the changed values one by one leads to the wanted layout. */
    private static boolean keepsLayout(NvSet before, NvSet wanted) {
        var order = new LinkedHashSet<>(before.names());
        order.addAll(wanted.values().keySet());
        order.retainAll(wanted.names());
        return List.copyOf(order).equals(wanted.names())
                && before.extras().layout().spellings().equals(wanted.extras().layout().spellings());
    }
}
