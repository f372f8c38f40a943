package org.quorate.pacemaker;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.model.text.Suggestion;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;

/**
 * What {@code crm_mon} is asked to show.
 *
 * @param node the only node to show, or {@code *}
 * @param resource the only resource to show, or {@code *}
 */
record MonitorView(Set<Section> sections, Set<Style> styles, String node, String resource, ZoneId zone) {

    /** The parts of the report, as {@code --include} names them. */
    enum Section {
        STACK, DC, TIMES, COUNTS, MAINT_MODE, OPTIONS,
        // These follow the summary.
        NODES, RESOURCES, ATTRIBUTES, FAILCOUNTS, OPERATIONS, FAILURES,
        // The history of fencing.
        FENCING_FAILED, FENCING_PENDING, FENCING_SUCCEEDED,
        // These come last.
        TICKETS, BANS
    }

    /** The options that change how a section looks. */
    enum Style {
        INACTIVE, GROUP_BY_NODE, SHOW_DETAIL, TIMING_DETAILS, BRIEF
    }

    private static final String ALL = "*";
    private static final Set<Section> SUMMARY = EnumSet.range(Section.STACK, Section.MAINT_MODE);
    private static final Set<Section> FENCING = EnumSet.range(Section.FENCING_FAILED,
            Section.FENCING_SUCCEEDED);
    private static final Map<String, Section> FLAGS = Map.of("show-node-attributes", Section.ATTRIBUTES,
            "failcounts", Section.FAILCOUNTS, "operations", Section.OPERATIONS, "timing-details",
            Section.OPERATIONS, "tickets", Section.TICKETS, "neg-locations", Section.BANS);

    /** All resources, as {@code crm_resource --list} shows them. */
    static final MonitorView RESOURCES = new MonitorView(Set.of(Section.RESOURCES), Set.of(Style.INACTIVE),
            ALL, ALL,
            ZoneOffset.UTC);

    /** XML has everything unless told otherwise. */
    static MonitorView of(Given given, ZoneId zone, boolean isXml) {
        var sections = isXml ? EnumSet.allOf(Section.class) : usual();
        FLAGS.forEach((flag, section) -> {
            if (given.has(flag)) {
                sections.add(section);
            }
        });
        given.text("fence-history").ifPresent(level -> fencing(level, sections));
        if (given.has("hide-headers")) {
            sections.removeAll(SUMMARY);
        }
        words(given, "include").forEach(word -> change(sections, word, true));
        words(given, "exclude").forEach(word -> change(sections, word, false));
        var styles = EnumSet.noneOf(Style.class);
        Stream.of(Style.values()).filter(style -> given.has(EnumWords.word(style))).forEach(styles::add);
        if (isXml) {
            styles.add(Style.INACTIVE);
        }
        return new MonitorView(sections, styles, given.text("node").orElse(ALL),
                given.text("resource").orElse(ALL), zone);
    }

    private static EnumSet<Section> usual() {
        var sections = EnumSet.range(Section.STACK, Section.RESOURCES);
        sections.remove(Section.OPTIONS);
        sections.addAll(List.of(Section.FAILURES, Section.FENCING_FAILED, Section.FENCING_PENDING));
        return sections;
    }

    private static void fencing(String level, Set<Section> sections) {
        switch (level) {
            case "0" -> sections.removeAll(FENCING);
            case "1" -> sections.remove(Section.FENCING_SUCCEEDED);
            case "", "2", "3" -> sections.addAll(FENCING);
            default -> throw new Refused(CrmExit.USAGE, "the level of --fence-history is 0 to 3, "
                    + "not " + level);
        }
    }

    private static Stream<String> words(Given given, String option) {
        return given.all(option).stream()
                .flatMap(list -> Stream.of(list.split(",")));
    }

    private static void change(Set<Section> sections, String word, boolean isIncluded) {
        Set<Section> named = switch (word) {
            case "all", "none" -> EnumSet.allOf(Section.class);
            case "summary" -> SUMMARY;
            case "fencing" -> FENCING;
            default -> Set.of(EnumWords.parse(Section.class, word.replaceFirst(":.*", ""))
                    .orElseThrow(() -> new Refused(CrmExit.USAGE, "there is no section '" + word + "'"
                            + Suggestion.hint(word, EnumWords.all(Section.class)))));
        };
        if (isIncluded != word.equals("none")) {
            sections.addAll(named);
        } else {
            sections.removeAll(named);
        }
    }

    boolean has(Section section) {
        return sections.contains(section);
    }

    boolean has(Style style) {
        return styles.contains(style);
    }

    boolean shows(Node other) {
        return node.equals(ALL) || node.equalsIgnoreCase(other.name());
    }

    /** Whether it is the named resource, one that contains it, or a part of it. */
    boolean shows(ScheduledResource other) {
        return resource.equals(ALL) || contains(other) || isInside(other);
    }

    private boolean contains(ScheduledResource other) {
        return isNamed(other) || other.children().stream().anyMatch(this::contains);
    }

    private boolean isInside(ScheduledResource other) {
        return other.parent().filter(parent -> isNamed(parent) || isInside(parent)).isPresent();
    }

    private boolean isNamed(ScheduledResource other) {
        return resource.equals(other.id()) || resource.equals(Report.name(other));
    }

    /** With {@code --node}, a resource that runs only elsewhere is left out. */
    boolean lists(ScheduledResource other) {
        var places = other.primitives().stream().flatMap(primitive -> primitive.active().stream()).toList();
        return shows(other)
                && (places.isEmpty() ? !other.is(Flag.REMOVED) : places.stream().anyMatch(this::shows));
    }
}
