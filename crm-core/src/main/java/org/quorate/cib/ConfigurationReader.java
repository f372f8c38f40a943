package org.quorate.cib;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Extras;
import org.quorate.model.FencingLevel;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Layout;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Rule;

/**
 * Reads a configuration written by {@link ConfigurationCib} or by Pacemaker. Unknown XML is kept, so a round
 * trip loses nothing. Order, comments and unreferenced ids are stored in the layouts.
 */
public final class ConfigurationReader {

    /** The sections that this reader parses. */
    static final Set<String> SECTIONS = Set.of("crm_config", "nodes", "resources", "constraints",
            "fencing-topology", "tags", "rsc_defaults", "op_defaults");

    /** The sections that a CIB has even when they are empty. */
    static final Set<String> ALWAYS = Set.of("crm_config", "nodes", "resources", "constraints");

    private final Element configuration;
    private final SetReader sets;
    private final List<OpaqueElement> kept = new ArrayList<>();

    private ConfigurationReader(Element configuration) {
        this.configuration = configuration;
        sets = new SetReader(referredIds(configuration));
    }

    private static void collect(Element element, Set<String> referred) {
        element.attribute("id-ref").ifPresent(referred::add);
        element.attribute("reference").ifPresent(referred::add);
        element.children().forEach(child -> collect(child, referred));
    }

    /** Reads an element {@code <configuration>}. */
    public static Configuration configuration(Element element) {
        return ObjectLayouts.read(element, new ConfigurationReader(element).configuration());
    }

    /** Reads an element {@code <rule>}, and keeps its id. */
    public static Rule rule(Element element) {
        return new RuleReader(element.id().isEmpty() ? Set.of() : Set.of(element.id())).rule(element);
    }

    /** Reads a set of name-value pairs, and keeps the given ids. */
    public static NvSet set(Element element, Set<String> ids) {
        return new SetReader(ids).set(element);
    }

    /** The ids that something inside the element refers to. */
    public static Set<String> referredIds(Element element) {
        var referred = new HashSet<String>();
        collect(element, referred);
        return referred;
    }

    private Configuration configuration() {
        var nodes = new ArrayList<NodeEntry>();
        read("nodes", element -> node(element).map(nodes::add));
        var resources = new ResourceReader(sets);
        read("resources", resources::read);
        var tags = new ArrayList<Resource>();
        read("tags", element -> tag(element).map(tags::add));
        var all = new ArrayList<>(resources.resources());
        all.addAll(tags);
        var constraints = new ArrayList<Constraint>();
        var reader = new ConstraintReader(sets);
        read("constraints", element -> reader.read(element).map(constraints::add));
        var fencing = new ArrayList<FencingLevel>();
        read("fencing-topology", element -> level(element).map(fencing::add));
        var properties = options("crm_config", "cluster_property_set", "cib-bootstrap-options");
        var rscDefaults = options("rsc_defaults", "meta_attributes", "rsc-options");
        var opDefaults = options("op_defaults", "meta_attributes", "op-options");
        configuration.children().stream().filter(child -> !SECTIONS.contains(child.name()))
                .forEach(child -> kept.add(ForeignCib.foreign(child)));
        return new Configuration(nodes, all, constraints, properties, rscDefaults, opDefaults, fencing,
                new Extras(new TreeMap<>(configuration.attributes()), kept));
    }

    private List<NvSet> options(String section, String kind, String usualId) {
        var read = new ArrayList<NvSet>();
        read(section, element -> element.is(kind)
                ? Optional.of(read.add(option(element, usualId)))
                : Optional.empty());
        read.removeIf(NvSet::isRedundant);
        return read;
    }

    /** Reads a set of options or defaults. Such sets are identified by their ids. */
    private NvSet option(Element element, String usualId) {
        var set = sets.set(element);
        return new NvSet(element.id().equals(usualId) ? "" : element.id(), set.score(), set.rules(),
                set.values(), set.pairIds(), set.extras());
    }

    private interface Reader {

        Optional<?> read(Element element);
    }

    /** Reads the elements of a section and keeps those that cannot be read. */
    private void read(String section, Reader reader) {
        for (var found : configuration.children(section)) {
            var unread = new ArrayList<OpaqueElement>();
            for (var element : found.children()) {
                if (reader.read(element).isEmpty()) {
                    unread.add(ForeignCib.foreign(element));
                }
            }
            if (!unread.isEmpty()) {
                kept.add(OpaqueElement.of(section).withChildren(unread));
            }
        }
    }

    private Optional<NodeEntry> node(Element element) {
        var name = element.attribute("uname", "");
        if (!element.is("node") || !NodeName.isValid(name)) {
            return Optional.empty();
        }
        var attributes = new ArrayList<NvSet>();
        var others = new ArrayList<OpaqueElement>();

        for (var child : element.children()) {
            if (child.is("instance_attributes")) {
                var set = sets.set(child);
                if (others.isEmpty() && canJoin(attributes, set)) {
                    attributes.add(set);
                    continue;
                }
            }
            if (!child.is("utilization")) {
                others.add(ForeignCib.foreign(child));
            }
        }
        var known = new TreeMap<>(element.attributes());
        known.remove("uname");
        known.remove("id", name);
        var layout = known.remove("type", "member")
                ? Layout.NONE.withSpelling("type", "member")
                : Layout.NONE;
        return Optional.of(new NodeEntry(new NodeName(name), NodeEntry.joined(attributes),
                sets.sets(element, "utilization"),
                SetReader.ordered(element, new Extras(known, others, layout))));
    }

    /** Whether a set of node attributes can be joined to the earlier ones without loss. */
    private static boolean canJoin(List<NvSet> earlier, NvSet set) {
        if (earlier.isEmpty()) {
            return set.rules().isEmpty() && set.reference().isEmpty();
        }
        return set.withLayout(Layout.NONE).equals(NvSet.of(set.values()))
                && earlier.stream().allMatch(other -> Collections.disjoint(other.names(), set.names()));
    }

    private static Optional<Resource.Tag> tag(Element element) {
        var id = element.attribute("id").filter(ResourceId::isValid);
        return element.is("tag")
                ? id.map(name -> new Resource.Tag(new ResourceId(name),
                        element.children("obj_ref").stream().map(Element::id).toList(),
                        SetReader.extras(element, Set.of("id"), Set.of("obj_ref"))))
                : Optional.empty();
    }

    private Optional<FencingLevel> level(Element element) {
        var index = element.attribute("index", "");
        Optional<FencingLevel.Target> target = element
                .attribute("target").<FencingLevel.Target>map(FencingLevel.Target.OfNode::new)
                .or(() -> element.attribute("target-pattern").map(FencingLevel.Target.Pattern::new))
                .or(() -> element.attribute("target-attribute").map(name -> new FencingLevel.Target.Attribute(
                        name, element.attribute("target-value", ""))));
        if (!element.is("fencing-level") || !index.matches("\\d{1,4}")) {
            return Optional.empty();
        }
        var known = new HashSet<>(Set.of("id", "index", "devices"));
        target.ifPresent(found -> known.addAll(switch (found) {
            case FencingLevel.Target.OfNode _ -> List.of("target");
            case FencingLevel.Target.Pattern _ -> List.of("target-pattern");
            case FencingLevel.Target.Attribute _ -> List.of("target-attribute", "target-value");
        }));
        return target.map(found -> new FencingLevel(sets.kept(element.id()), found, Integer.parseInt(index),
                List.of(element.attribute("devices", "").strip().split("\\s*,\\s*")),
                SetReader.extras(element, known, Set.of())));
    }
}
