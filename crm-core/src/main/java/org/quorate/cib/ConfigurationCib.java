package org.quorate.cib;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.FencingLevel;
import org.quorate.model.OpaqueElement;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Rule;

/**
 * Writes a configuration as the {@code <configuration>} element of a CIB. Missing ids are generated as crmsh
 * generates them. {@link ConfigurationReader} reads it back.
 */
public final class ConfigurationCib {

    private final Configuration configuration;
    private final Ids ids = new Ids();
    private final SetCib sets = new SetCib(ids);
    private final Map<String, List<Element>> sections = new LinkedHashMap<>();

    private ConfigurationCib(Configuration configuration) {
        this.configuration = configuration;
    }

    public static Element element(Configuration configuration) {
        return ObjectLayouts.withIds(new ConfigurationCib(configuration).element(), keptIds(configuration));
    }

    /** A CIB without a status section. With an empty one, crm_verify warns that every node is unclean. */
    public static Element cib(Configuration configuration) {
        return Element.of("cib", "validate-with", "pacemaker-3.9", "epoch", "1", "num_updates", "0",
                "admin_epoch", "0")
                .withChildren(List.of(element(configuration)));
    }

    /** One resource with its members. */
    public static Element element(Configuration configuration, Resource resource) {
        return resource instanceof Resource.Tag tag
                ? tag(tag)
                : ObjectLayouts.withIds(new ResourceCib(configuration, new Ids()).element(resource),
                        keptIds(configuration));
    }

    public static Element element(Constraint constraint) {
        return ObjectLayouts.withIds(new ConstraintCib(new Ids()).element(constraint),
                constraint.extras().layout().ids());
    }

    public static Element element(NodeEntry node) {
        return ObjectLayouts.withIds(new ConfigurationCib(Configuration.EMPTY).node(node),
                node.extras().layout().ids());
    }

    public static Element element(Rule rule) {
        return new RuleCib(new Ids()).elements("", List.of(rule)).getFirst();
    }

    /** Writes an object's attribute sets of one kind, such as {@code meta_attributes}. */
    public static List<Element> elements(String kind, String owner, List<NvSet> sets) {
        return new SetCib(new Ids()).elements(kind, owner, sets);
    }

    private static Map<String, String> keptIds(Configuration configuration) {
        var kept = new HashMap<String, String>();
        configuration.nodes().forEach(one -> kept.putAll(one.extras().layout().ids()));
        configuration.resources().forEach(one -> kept.putAll(one.extras().layout().ids()));
        configuration.constraints().forEach(one -> kept.putAll(one.extras().layout().ids()));
        configuration.fencing().forEach(one -> kept.putAll(one.extras().layout().ids()));
        for (var section : List.of(configuration.properties(), configuration.rscDefaults(),
                configuration.opDefaults())) {
            section.forEach(one -> kept.putAll(one.extras().layout().ids()));
        }
        return kept;
    }

    private Element element() {
        configuration.resources().forEach(resource -> ids.given(resource.id().value()));
        configuration.constraints().forEach(constraint -> ids.given(constraint.id().value()));
        put("crm_config", sets.named("cluster_property_set", "cib-bootstrap-options",
                configuration.properties()));
        put("nodes", configuration.nodes().stream().map(this::node).toList());
        put("resources", resources());
        var constraints = new ConstraintCib(ids);
        put("constraints", configuration.constraints().stream().map(constraints::element).toList());
        put("fencing-topology", configuration.fencing().stream().map(this::level).toList());
        put("tags", configuration.resources().stream().filter(Resource.Tag.class::isInstance)
                .map(Resource.Tag.class::cast).map(ConfigurationCib::tag).toList());
        put("rsc_defaults", sets.named("meta_attributes", "rsc-options", configuration.rscDefaults()));
        put("op_defaults", sets.named("meta_attributes", "op-options", configuration.opDefaults()));
        configuration.extras().elements().forEach(this::keep);
        var children = new ArrayList<Element>();
        sections.forEach((name, content) -> {
            if (!content.isEmpty() || ConfigurationReader.ALWAYS.contains(name)) {
                children.add(section(name, content));
            }
        });
        configuration.extras().elements().stream().filter(element -> !isSection(element))
                .forEach(element -> children.add(ForeignCib.element(element)));
        return new Element("configuration", new LinkedHashMap<>(configuration.extras().attributes()),
                children, "");
    }

    /** The fencing topology is one object, whose comments the model keeps on the first level. */
    private static Element section(String name, List<Element> content) {
        return name.equals("fencing-topology")
                ? Element.of(name).withComments(content.getFirst().comments())
                        .withChildren(content.stream().map(level -> level.withComments(List.of())).toList())
                : Element.of(name).withChildren(content);
    }

    private void put(String section, List<Element> content) {
        sections.put(section, new ArrayList<>(content));
    }

    private static boolean isSection(OpaqueElement element) {
        return ConfigurationReader.SECTIONS.contains(element.name());
    }

    /** Appends the unknown elements of a section to it. */
    private void keep(OpaqueElement element) {
        if (isSection(element)) {
            element.children().forEach(child -> sections
                    .computeIfAbsent(element.name(), _ -> new ArrayList<>())
                    .add(ForeignCib.element(child)));
        }
    }

    private List<Element> resources() {
        var contained = configuration.contained();
        var elements = new ArrayList<Element>();
        var writer = new ResourceCib(configuration, ids);
        for (var resource : configuration.resources()) {
            if (!(resource instanceof Resource.Tag) && !contained.contains(resource.id())) {
                elements.add(writer.element(resource));
            }
        }
        return elements;
    }

    private Element node(NodeEntry node) {
        var name = node.name().value();
        var children = new ArrayList<Element>();
        children.addAll(sets.elements("instance_attributes", name, node.attributeSets()));
        children.addAll(sets.elements("utilization", name, node.utilization()));
        var head = Element.of("node", "id", name, "uname", name);
        var typed = node.extras().layout().spellings().containsKey("type")
                ? head.with("type", node.type())
                : head;
        return ForeignCib.with(typed.withChildren(children),
                node.extras());
    }

    private Element level(FencingLevel level) {
        var element = Element.of("fencing-level", "id",
                level.id().isEmpty() ? ids.made("fencing") : ids.given(level.id()));
        var aimed = switch (level.target()) {
            case FencingLevel.Target.OfNode(var node) -> element.with("target", node);
            case FencingLevel.Target.Pattern(var regex) -> element.with("target-pattern", regex);
            case FencingLevel.Target.Attribute(var name, var value) ->
                element.with("target-attribute", name).with("target-value", value);
        };
        return ForeignCib.with(aimed.with("index", Integer.toString(level.index())).with("devices",
                String.join(",", level.devices())), level.extras());
    }

    private static Element tag(Resource.Tag tag) {
        return ForeignCib.with(Element.of("tag", "id", tag.id().value()).withChildren(
                tag.objects().stream().map(object -> Element.of("obj_ref", "id", object)).toList()),
                tag.extras());
    }
}
