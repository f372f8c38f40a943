package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Extras;
import org.quorate.model.Layout;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.Part;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit.Delete;
import org.quorate.model.edit.ConfigurationEdit.PutConstraint;
import org.quorate.model.edit.ConfigurationEdit.PutForeign;
import org.quorate.model.edit.ConfigurationEdit.PutNode;
import org.quorate.model.edit.ConfigurationEdit.PutResource;
import org.quorate.model.edit.ConfigurationEdit.Replace;
import org.quorate.model.edit.ConfigurationEdit.Section;
import org.quorate.model.edit.ConfigurationEdit.SetFencing;
import org.quorate.model.edit.ConfigurationEdit.SetMeta;
import org.quorate.model.edit.ConfigurationEdit.SetNodeAttribute;
import org.quorate.model.edit.ConfigurationEdit.SetValues;
import org.quorate.model.edit.ConfigurationEdit.UnsetMeta;
import org.quorate.model.edit.ConfigurationEdit.UnsetNodeAttribute;
import org.quorate.model.edit.ConfigurationEdit.UnsetValues;
import org.quorate.model.text.Suggestion;

/** Applies edits to a configuration, in order, all or none. */
public final class ConfigurationEdits {

    private final List<Problem> problems = new ArrayList<>();
    /** The edited configuration, except for its resources and constraints. */
    private Configuration now;
    private EditedList<Resource> resources;
    private EditedList<Constraint> constraints;

    private ConfigurationEdits(Configuration before) {
        restart(before);
    }

    private void restart(Configuration from) {
        now = from;
        resources = new EditedList<>(from.resources(), Resource::id);
        constraints = new EditedList<>(from.constraints(), Constraint::id);
    }

    private Configuration whole() {
        return now.withResources(resources.objects()).withConstraints(constraints.objects());
    }

    /** Applies the edits. A failure lists all edits that cannot be applied, not only the first. */
    public static EditResult apply(Configuration before, List<ConfigurationEdit> edits) {
        var editing = new ConfigurationEdits(before);
        for (var edit : edits) {
            editing.apply(edit);
        }
        return editing.problems.isEmpty()
                ? new EditResult.Edited(editing.whole())
                : new EditResult.Impossible(editing.problems);
    }

    private void apply(ConfigurationEdit edit) {
        switch (edit) {
            case PutResource(var resource) -> resources.put(resource);
            case PutConstraint(var constraint) -> constraints.put(constraint);
            case Delete(var ids) -> delete(ids);
            case SetValues(var section, var values) ->
                now = with(section, OptionSets.merged(sets(section), values));
            case UnsetValues(var section, var names) -> unset(section, names);
            case SetMeta(var id, var name, var value) -> editMeta(id,
                    sets -> OptionSets.withValues(sets, NvSet.of(Map.of(name, value))));
            case UnsetMeta(var id, var name) -> editMeta(id, sets -> OptionSets.without(sets, name));
            case SetNodeAttribute(var node, var name, var value) -> setAttribute(node, name, value);
            case UnsetNodeAttribute(var node, var name) -> now = now.withNodes(now.nodes().stream()
                    .map(entry -> entry.name().equals(node)
                            ? entry.withAttributes(entry.attributes().without(name))
                            : entry)
                    .toList());
            case PutNode(var node) -> putNode(node);
            case SetFencing(var levels) -> now = now.withFencing(levels);
            case PutForeign(var element) -> now = now.withExtras(now.extras().withElements(
                    put(now.extras().elements(), element,
                            other -> other.name().equals(element.name())
                                    && Deletion.nameOf(other).equals(Deletion.nameOf(element)))));
            case Replace(var configuration) -> restart(configuration);
        }
    }

    private static <T> List<T> put(List<T> all, T wanted, java.util.function.Predicate<T> sameId) {
        var changed = new ArrayList<>(all);
        for (int i = 0; i < changed.size(); i++) {
            if (sameId.test(changed.get(i))) {
                changed.set(i, wanted);
                return changed;
            }
        }
        changed.add(wanted);
        return changed;
    }

    private void delete(List<ResourceId> ids) {
        var before = whole();
        problems.addAll(Deletion.problems(before, ids));
        restart(Deletion.of(before, ids));
    }

    private void putNode(NodeEntry wanted) {
        var known = now.node(wanted.name());
        if (known.isEmpty()) {
            now = now.withNodes(put(now.nodes(), wanted, _ -> false));
            return;
        }
        var values = new TreeMap<>(known.get().attributes().values());
        values.putAll(wanted.attributes().values());
        var utilization = known.get().utilization();
        for (var set : wanted.utilization()) {
            utilization = OptionSets.merged(utilization, set);
        }
        var attributes = new TreeMap<>(known.get().extras().attributes());
        attributes.putAll(wanted.extras().attributes());
        var elements = wanted.extras().elements().isEmpty()
                ? known.get().extras().elements()
                : wanted.extras().elements();
        var before = known.get().attributes();
        var merged = new NodeEntry(wanted.name(),
                before.withValues(values).withLayout(before.layoutAfter(wanted.attributes())), utilization,
                new Extras(attributes, elements,
                        known.get().extras().layout().updated(wanted.extras().layout())));
        now = now.withNodes(put(now.nodes(), merged, other -> other.name().equals(wanted.name())));
    }

    private List<NvSet> sets(Section section) {
        return switch (section) {
            case PROPERTIES -> now.properties();
            case RSC_DEFAULTS -> now.rscDefaults();
            case OP_DEFAULTS -> now.opDefaults();
        };
    }

    private Configuration with(Section section, List<NvSet> changed) {
        return switch (section) {
            case PROPERTIES -> now.withProperties(changed);
            case RSC_DEFAULTS -> now.withRscDefaults(changed);
            case OP_DEFAULTS -> now.withOpDefaults(changed);
        };
    }

    private void unset(Section section, List<String> names) {
        var sets = sets(section);
        for (var name : names) {
            if (sets.stream().noneMatch(set -> set.values().containsKey(name))) {
                problems.add(new Problem(path(section) + " " + name, "'" + name + "' is not set"
                        + Suggestion.hint(name, names(sets))));
            }
            sets = OptionSets.without(sets, name);
        }
        now = with(section, sets);
    }

    private static Collection<String> names(List<NvSet> sets) {
        var names = new TreeSet<String>();
        sets.forEach(set -> names.addAll(set.values().keySet()));
        return names;
    }

    private static String path(Section section) {
        return switch (section) {
            case PROPERTIES -> "property";
            case RSC_DEFAULTS -> "rsc_defaults";
            case OP_DEFAULTS -> "op_defaults";
        };
    }

    private void editMeta(ResourceId id, UnaryOperator<List<NvSet>> edit) {
        var resource = resources.get(id);
        if (resource.isEmpty()) {
            problems.add(new Problem("resource " + id, "there is no resource '" + id + "'" + Suggestion.hint(
                    id.value(), resources.objects().stream().map(known -> known.id().value()).toList())));
            return;
        }
        var changed = resource.get().withMeta(edit.apply(resource.get().meta()));
        if (resource.get() instanceof Resource.Primitive one && one.meta().isEmpty()
                && !one.extras().hasOrder()) {
            // The first meta attribute is printed after the operations, as in crmsh.
            var parts = Part.ofPrimitive(one.params(), one.meta(), one.utilization(), one.operations(),
                    one.extras());
            changed = Layouts.ofObjects((_, layout) -> layout.withOrder(Layout.PARTS, parts)).in(changed);
        }
        resources.put(changed);
    }

    private void setAttribute(NodeName node, String name, String value) {
        var entry = now.node(node).orElseGet(() -> new NodeEntry(node, NvSet.of(new TreeMap<>())));
        now = now.withNodes(put(now.nodes(), entry.withAttributes(entry.attributes().with(name, value)),
                other -> other.name().equals(node)));
    }

}
