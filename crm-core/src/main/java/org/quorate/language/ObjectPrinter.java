package org.quorate.language;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;
import org.quorate.cib.ForeignCib;
import org.quorate.cib.Spellings;
import org.quorate.language.Printer.Arrangement;
import org.quorate.language.Printer.Entry;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Layout;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Part;
import org.quorate.model.Resource;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdit.Section;
import org.quorate.model.edit.Layouts;

/** Prints single objects. It parses its own output, and falls back to XML if the meaning differs. */
final class ObjectPrinter {

    private static final String FENCING = "fencing_topology";

    private final Configuration configuration;
    private final Arrangement arrangement;
    private final AgentResolver resolver;

    /** The referenced ids. Computed lazily, because most configurations have no ids to print. */
    private @Nullable Set<String> referred;

    ObjectPrinter(Configuration configuration, Arrangement arrangement, AgentResolver resolver) {
        this.configuration = configuration;
        this.arrangement = arrangement;
        this.resolver = resolver;
    }

    /** The lines of an object, with the ids that pass the test. */
    private interface Lines {

        List<String> with(Predicate<String> showsId);
    }

    private boolean isReferred(String id) {
        if (referred == null) {
            referred = ConfigurationReader.referredIds(ConfigurationCib.element(configuration));
        }
        return referred.contains(id);
    }

    private Entry checked(String id, Layout layout, Lines lines, Predicate<Parsed> looksLikeAddress,
            Supplier<Element> element) {
        var full = joined(lines.with(_ -> true));
        var keyword = full.split(" ", 2)[0];
        var parsed = CrmLanguage.parseAlone(full);
        if (!parsed.problems().isEmpty() || !looksLikeAddress.test(parsed)) {
            return xml(id, keyword, element.get());
        }
        return new Entry(id, keyword, comments(layout)
                + (arrangement == Arrangement.SORTED ? joined(lines.with(this::isReferred)) : full));
    }

    private static String joined(List<String> lines) {
        return String.join(" \\\n\t", lines);
    }

    private static String comments(Layout layout) {
        return layout.comments().isEmpty() ? "" : String.join("\n", layout.comments()) + "\n";
    }

    private static Entry xml(String id, String keyword, Element element) {
        return new Entry(id, keyword, "xml " + ElementText.line(element));
    }

    private static boolean means(Parsed parsed, ConfigurationEdit edit) {
        return parsed.edits().size() == 1
                && Layouts.REMOVED.in(parsed.edits().getFirst()).equals(Layouts.REMOVED.in(edit));
    }

    Entry node(NodeEntry node) {
        var id = node.extras().attribute("id")
                .map(text -> Words.isBare(text) ? text + ": " : "$id=" + Words.value(text) + " ").orElse("");
        var head = "node " + id + node.name() + (node.type().equals("member") ? "" : ":" + node.type());
        return checked(node.name().value(), node.extras().layout(),
                ids -> new Body(node.extras(), ids).sets(Part.PARAMS, "attributes", node.attributeSets())
                        .sets(Part.UTILIZATION, "utilization", node.utilization()).below(head),
                parsed -> Layouts.REMOVED.in(parsed.nodes().getFirst()).equals(Layouts.REMOVED.in(node)),
                () -> ConfigurationCib.element(node));
    }

    Entry resource(Resource resource) {
        return checked(resource.id().value(), resource.extras().layout(),
                ids -> new ResourcePrinter(resolver, ids).lines(resource),
                parsed -> means(parsed, new ConfigurationEdit.PutResource(resource)),
                () -> ConfigurationCib.element(configuration, resource));
    }

    Entry constraint(Constraint constraint) {
        return checked(constraint.id().value(), constraint.extras().layout(),
                ids -> ConstraintPrinter.lines(constraint, ids),
                parsed -> means(parsed, new ConfigurationEdit.PutConstraint(constraint))
                        || parsed.configuration().constraints().stream().map(ObjectPrinter::withoutDefaults)
                                .toList()
                                .equals(List.of(withoutDefaults(constraint))),
                () -> ConfigurationCib.element(constraint));
    }

    /** Removes the resource set options that have their default value, because the printer omits them. */
    private static Element withoutDefaults(Constraint constraint) {
        var element = ConfigurationCib.element(Layouts.REMOVED.in(constraint));
        return element.withChildren(element.children().stream()
                .map(set -> set.attribute("sequential", "").equals("true") ? set.without("sequential") : set)
                .map(set -> set.attribute("require-all", "").equals("true")
                        ? set.without("require-all")
                        : set)
                .toList());
    }

    Entry fencing() {
        var text = FencingPrinter.print(configuration);
        var parsed = CrmLanguage.parseAlone(text).onFile(configuration).configuration();
        var alone = Configuration.EMPTY.withFencing(configuration.fencing());
        return Set.copyOf(Layouts.REMOVED.in(parsed).fencing())
                .equals(Set.copyOf(Layouts.REMOVED.in(alone).fencing()))
                        ? new Entry(FENCING, FENCING,
                                comments(alone.fencing().getFirst().extras().layout()) + text)
                        : xml(FENCING, FENCING, section(alone, "fencing-topology"));
    }

    Entry options(Section section, NvSet set) {
        var id = set.id().isEmpty() ? section.usualId() : set.id();
        var head = SectionNames.keyword(section) + " "
                + set.reference().map(other -> "$id-ref=" + Words.value(other)).orElse(id + ":")
                + Spellings.score(set).map(score -> " " + Scores.print(score)).orElse("");
        return checked(id, set.extras().layout(),
                ids -> Stream.concat(Stream.of(head), SetPrinter.items(set, ids).stream()).toList(),
                parsed -> set.values().isEmpty()
                        || means(parsed, new ConfigurationEdit.SetValues(section, set)),
                () -> element(section, List.of(set)));
    }

    private static Element element(Section section, List<NvSet> sets) {
        return switch (section) {
            case PROPERTIES -> section(Configuration.EMPTY.withProperties(sets), "crm_config");
            case RSC_DEFAULTS -> section(Configuration.EMPTY.withRscDefaults(sets), "rsc_defaults");
            case OP_DEFAULTS -> section(Configuration.EMPTY.withOpDefaults(sets), "op_defaults");
        };
    }

    private static Element section(Configuration some, String name) {
        return ConfigurationCib.element(some).child(name).orElseThrow();
    }

    /** One entry for each alert or ACL object. Any other section is printed as XML. */
    List<Entry> kept(OpaqueElement section) {
        boolean hasObjects = KeptObjects.SECTIONS.contains(section.name()) && section.attributes().isEmpty()
                && section.children().stream()
                        .allMatch(one -> KeptObjects.section(one).equals(Optional.of(section.name())));
        return hasObjects
                ? section.children().stream().map(this::keptObject).toList()
                : List.of(xml(section.attribute("id").orElse(section.name()), section.name(),
                        ForeignCib.element(section)));
    }

    private Entry keptObject(OpaqueElement object) {
        return checked(KeptObjects.id(object), object.layout(),
                ids -> object.name().equals("alert")
                        ? AlertSyntax.lines(object, this::isReferred)
                        : RightsSyntax.lines(object, ids),
                parsed -> parsed.configuration().extras().elements().stream()
                        .flatMap(section -> section.children().stream())
                        .map(one -> KeptObjects.withoutIds(one, this::isReferred)).toList()
                        .equals(List.of(KeptObjects.withoutIds(object, this::isReferred))),
                () -> ForeignCib.element(object));
    }
}
