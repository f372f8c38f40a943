package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.model.Configuration;
import org.quorate.model.Extras;
import org.quorate.model.FencingLevel;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.OptionSets;

/**
 * The result of parsing a text in the crm language.
 *
 * @param nodes the defined nodes; their attributes are also among the edits
 * @param edits the changes, in text order
 * @param problems all errors; the other components are valid only if there are none
 */
public record Parsed(List<NodeEntry> nodes, List<ConfigurationEdit> edits, List<Problem> problems) {

    public Parsed {
        nodes = List.copyOf(nodes);
        edits = List.copyOf(edits);
        problems = List.copyOf(problems);
    }

    /** The result of printing this configuration and parsing it again. */
    public static Parsed of(Configuration configuration) {
        return new Parsed(configuration.nodes(),
                Targets.ofOptions(XmlStatement.edits(configuration), () -> configuration), List.of());
    }

    /**
     * Adapts the result to a CIB file, which lists all of its nodes. There, {@code node NAME} creates the
     * node, and fencing levels without a target are expanded for each node.
     */
    public Parsed onFile(Configuration file) {
        var all = new ArrayList<ConfigurationEdit>();
        nodes.stream().filter(node -> file.node(node.name()).isEmpty()).map(ConfigurationEdit.PutNode::new)
                .forEach(all::add);
        var created = Set.copyOf(all);
        for (var edit : edits) {
            if (edit instanceof ConfigurationEdit.SetFencing(var levels)) {
                all.add(new ConfigurationEdit.SetFencing(FencingParser.expanded(levels, file.nodes())));
            } else if (!created.contains(edit)) {
                all.add(edit);
            }
        }
        return new Parsed(nodes, all, problems);
    }

    /** A configuration with only the objects that this text defines. */
    public Configuration configuration() {
        var resources = new ArrayList<Resource>();
        var constraints = new ArrayList<org.quorate.model.Constraint>();
        var properties = new ArrayList<NvSet>();
        var rscDefaults = new ArrayList<NvSet>();
        var opDefaults = new ArrayList<NvSet>();
        var fencing = new ArrayList<FencingLevel>();
        var kept = new ArrayList<OpaqueElement>();
        for (var edit : edits) {
            switch (edit) {
                case ConfigurationEdit.PutResource(var resource) -> resources.add(resource);
                case ConfigurationEdit.PutConstraint(var constraint) -> constraints.add(constraint);
                case ConfigurationEdit.SetValues(var section, var values) -> add(switch (section) {
                    case PROPERTIES -> properties;
                    case RSC_DEFAULTS -> rscDefaults;
                    case OP_DEFAULTS -> opDefaults;
                }, OptionSets.unmarked(values));
                // These define nothing; node attributes are in the nodes.
                case ConfigurationEdit.SetNodeAttribute _ -> {
                }
                case ConfigurationEdit.UnsetNodeAttribute _ -> {
                }
                case ConfigurationEdit.SetMeta _ -> {
                }
                case ConfigurationEdit.UnsetMeta _ -> {
                }
                case ConfigurationEdit.UnsetValues _ -> {
                }
                case ConfigurationEdit.Delete _ -> {
                }
                case ConfigurationEdit.PutNode _ -> {
                }
                case ConfigurationEdit.SetFencing(var levels) -> fencing.addAll(levels);
                case ConfigurationEdit.PutForeign(var element) -> kept.add(element);
                case ConfigurationEdit.Replace _ -> {
                }
            }
        }
        return new Configuration(nodes, resources, constraints, properties, rscDefaults, opDefaults, fencing,
                Extras.NONE.withElements(kept));
    }

    /** A second statement for the same set adds to it. */
    private static void add(List<NvSet> sets, NvSet values) {
        for (int i = 0; i < sets.size(); i++) {
            var set = sets.get(i);
            if (set.id().equals(values.id()) && set.rules().equals(values.rules())
                    && set.score().equals(values.score()) && values.extras().isEmpty()
                    && values.pairIds().isEmpty()) {
                var both = new TreeMap<>(set.values());
                both.putAll(values.values());
                sets.set(i, set.withValues(both).withLayout(set.layoutAfter(values)));
                return;
            }
        }
        sets.add(values);
    }
}
