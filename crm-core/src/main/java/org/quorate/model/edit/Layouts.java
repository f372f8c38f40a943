package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Preference;
import org.quorate.model.Extras;
import org.quorate.model.FencingLevel;
import org.quorate.model.Layout;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.Rule;
import org.quorate.model.edit.ConfigurationEdit.Section;

/** Changes the layouts throughout a configuration, an edit or an object. */
public final class Layouts {

    /** Removes all layouts, leaving only the data that affects the cluster. */
    public static final Layouts REMOVED = new Layouts((_, _) -> Layout.NONE, _ -> Layout.NONE);

    private final BiFunction<String, Layout, Layout> ofObject;
    private final UnaryOperator<Layout> ofPart;

    private Layouts(BiFunction<String, Layout, Layout> ofObject, UnaryOperator<Layout> ofPart) {
        this.ofObject = ofObject;
        this.ofPart = ofPart;
    }

    /**
     * Changes the layout of each object, but not those of its sets, rules and operations.
     *
     * @param change gets the key of the object: its id, {@code node NAME} or {@code fencing-topology}
     */
    public static Layouts ofObjects(BiFunction<String, Layout, Layout> change) {
        return new Layouts(change, layout -> layout);
    }

    /** Gives objects the unreferenced ids that they had before. The crm language does not show such ids. */
    static Configuration withIdsOf(Configuration before, Configuration after) {
        var ids = new HashMap<String, Map<String, String>>();
        ofObjects((key, layout) -> {
            ids.put(key, layout.ids());
            return layout;
        }).in(before);
        return ofObjects((key, layout) -> layout.ids().isEmpty()
                ? layout.withIds(ids.getOrDefault(key, Map.of()))
                : layout).in(after);
    }

    public Configuration in(Configuration all) {
        return new Configuration(each(all.nodes(), this::in), each(all.resources(), this::in),
                each(all.constraints(), this::in),
                each(all.properties(), set -> options(Section.PROPERTIES, set)),
                each(all.rscDefaults(), set -> options(Section.RSC_DEFAULTS, set)),
                each(all.opDefaults(), set -> options(Section.OP_DEFAULTS, set)), fencing(all.fencing()),
                part(all.extras()).withElements(each(all.extras().elements(), this::section)));
    }

    public ConfigurationEdit in(ConfigurationEdit edit) {
        return switch (edit) {
            case ConfigurationEdit.PutResource(var one) -> new ConfigurationEdit.PutResource(in(one));
            case ConfigurationEdit.PutConstraint(var one) -> new ConfigurationEdit.PutConstraint(in(one));
            case ConfigurationEdit.PutNode(var one) -> new ConfigurationEdit.PutNode(in(one));
            case ConfigurationEdit.PutForeign(var one) -> new ConfigurationEdit.PutForeign(section(one));
            case ConfigurationEdit.SetFencing(var all) -> new ConfigurationEdit.SetFencing(fencing(all));
            case ConfigurationEdit.Replace(var all) -> new ConfigurationEdit.Replace(in(all));
            case ConfigurationEdit.SetValues(var section, var set) ->
                new ConfigurationEdit.SetValues(section, options(section, set));
            case ConfigurationEdit.Delete _,ConfigurationEdit.UnsetValues _ -> edit;
            case ConfigurationEdit.SetMeta _,ConfigurationEdit.UnsetMeta _ -> edit;
            case ConfigurationEdit.SetNodeAttribute _,ConfigurationEdit.UnsetNodeAttribute _ -> edit;
        };
    }

    public NodeEntry in(NodeEntry node) {
        return new NodeEntry(node.name(), set(node.attributes()), sets(node.utilization()),
                object("node " + node.name(), node.extras()));
    }

    public Resource in(Resource resource) {
        var id = resource.id();
        var extras = object(id.value(), resource.extras());
        var meta = sets(resource.meta());
        return switch (resource) {
            case Resource.Primitive one -> primitive(one, meta, extras);
            case Resource.Template(var one) -> new Resource.Template(primitive(one, meta, extras));
            case Resource.Derived one -> new Resource.Derived(id, one.template(), sets(one.params()), meta,
                    each(one.operations(), this::operation), sets(one.utilization()), extras);
            case Resource.Group one ->
                new Resource.Group(id, one.members(), sets(one.params()), meta, extras);
            case Resource.Clone one ->
                new Resource.Clone(id, one.member(), one.form(), sets(one.params()), meta, extras);
            case Resource.Bundle one -> new Resource.Bundle(id, one.container(), one.members(), meta, extras);
            case Resource.Tag one -> new Resource.Tag(id, one.objects(), extras);
        };
    }

    public Constraint in(Constraint constraint) {
        var id = constraint.id();
        var extras = object(id.value(), constraint.extras());
        return switch (constraint) {
            case Constraint.Location one ->
                new Constraint.Location(id, one.resource(), preference(one.preference()), extras);
            case Constraint.LocationOfMany one ->
                new Constraint.LocationOfMany(id, one.subject(), preference(one.preference()), extras);
            case Constraint.Colocation one ->
                new Constraint.Colocation(id, one.score(), one.dependent(), one.primary(), extras);
            case Constraint.ColocationOfSets one ->
                new Constraint.ColocationOfSets(id, one.score(), one.sets(), extras);
            case Constraint.Order one ->
                new Constraint.Order(id, one.kind(), one.first(), one.then(), one.symmetry(), extras);
            case Constraint.OrderOfSets one ->
                new Constraint.OrderOfSets(id, one.kind(), one.sets(), one.symmetry(), extras);
            case Constraint.Ticket one ->
                new Constraint.Ticket(id, one.ticket(), one.subject(), one.lossPolicy(), extras);
        };
    }

    private Resource.Primitive primitive(Resource.Primitive one, List<NvSet> meta, Extras extras) {
        return new Resource.Primitive(one.id(), one.agent(), sets(one.params()), meta,
                each(one.operations(), this::operation), sets(one.utilization()), extras);
    }

    private Operation operation(Operation one) {
        return new Operation(one.name(), one.attributes(), set(one.params()), sets(one.further()),
                sets(one.meta()), part(one.extras()));
    }

    private Preference preference(Preference preference) {
        return preference instanceof Preference.ByRules(var rules)
                ? new Preference.ByRules(each(rules, this::rule))
                : preference;
    }

    private Rule rule(Rule one) {
        return new Rule(one.id(), one.score(), one.scoreAttribute(), one.expression(), part(one.extras()));
    }

    private NvSet options(Section section, NvSet set) {
        return set(set, object(set.id().isEmpty() ? section.usualId() : set.id(), set.extras()));
    }

    private List<NvSet> sets(List<NvSet> sets) {
        return each(sets, this::set);
    }

    private NvSet set(NvSet set) {
        return set(set, part(set.extras()));
    }

    private NvSet set(NvSet set, Extras extras) {
        return new NvSet(set.id(), set.score(), each(set.rules(), this::rule), set.values(), set.pairIds(),
                extras);
    }

    /** The first level carries the layout of the whole topology. */
    private List<FencingLevel> fencing(List<FencingLevel> levels) {
        var changed = new ArrayList<FencingLevel>();
        for (var one : levels) {
            var extras = changed.isEmpty() ? object("fencing-topology", one.extras()) : part(one.extras());
            changed.add(new FencingLevel(one.id(), one.target(), one.index(), one.devices(), extras));
        }
        return changed;
    }

    /** Alerts and ACL objects are the children of a section. */
    private OpaqueElement section(OpaqueElement section) {
        return section.withChildren(each(section.children(), child -> child.withLayout(
                ofObject.apply(child.attribute("id").orElse(""), child.layout()))));
    }

    private Extras object(String key, Extras extras) {
        return extras.withLayout(ofObject.apply(key, extras.layout()));
    }

    private Extras part(Extras extras) {
        return extras.withLayout(ofPart.apply(extras.layout()));
    }

    private static <T> List<T> each(List<T> items, UnaryOperator<T> change) {
        return items.isEmpty() ? items : items.stream().map(change).toList();
    }
}
