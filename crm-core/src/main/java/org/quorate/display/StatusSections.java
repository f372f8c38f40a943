package org.quorate.display;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.model.text.Printable;
import org.quorate.status.Assessment;
import org.quorate.status.ClusterStatus;
import org.quorate.status.Outlook;
import org.quorate.status.ResourceLine;

/** The optional sections of the status page, as in crmsh. Each begins with an empty line and a title. */
public record StatusSections(ClusterStatus status, Paint paint) {

    public List<String> section(String title, List<String> items) {
        var lines = new ArrayList<>(List.of("", paint.as(Paint.Tone.STRONG, title)));
        (items.isEmpty() ? List.of("none") : items).forEach(item -> lines.add("  " + Printable.line(item)));
        return lines;
    }

    /** For {@code bynode} the resources under their nodes; otherwise a count for each agent. */
    List<String> resources(Set<String> forms) {
        var primitives = status.primitives();
        if (!forms.contains("bynode")) {
            var byAgent = primitives.stream().collect(Collectors.groupingBy(
                    each -> each.agent().orElse("no longer configured"), TreeMap::new, Collectors.toList()));
            return section("Resources", byAgent.entrySet().stream().map(entry -> active(entry.getValue())
                    + " of " + entry.getValue().size() + " active  " + entry.getKey()).toList());
        }
        var byNode = new TreeMap<String, List<String>>();
        for (var primitive : primitives) {
            primitive.running().forEach(place -> byNode.computeIfAbsent(place.node(), _ -> new ArrayList<>())
                    .add(primitive.id() + "  " + place.role().word() + StatusResources.remarks(place) + "  "
                            + primitive.agent().orElse("")));
        }
        var lines = new ArrayList<String>();
        byNode.forEach((node, items) -> lines.addAll(section("On " + node, items)));
        lines.addAll(section("Inactive", primitives.stream().filter(each -> each.running().isEmpty())
                .map(each -> each.id() + "  " + each.agent().orElse("")).toList()));
        return lines;
    }

    private static long active(List<ResourceLine> primitives) {
        return primitives.stream()
                .filter(each -> each.running().stream().anyMatch(place -> !place.isLastKnown())).count();
    }

    public List<String> failCounts() {
        var counts = new TreeMap<String, Long>();
        for (var primitive : status.primitives()) {
            primitive.troubles().failures().forEach(
                    failure -> counts.merge(primitive.id() + " on " + failure.node(), failure.count(),
                            Long::sum));
        }
        return section("Fail counts",
                counts.entrySet().stream().filter(entry -> entry.getValue() > 0).map(
                        entry -> entry.getKey() + ": fail-count=" + StatusFailures.count(entry.getValue()))
                        .toList());
    }

    public List<String> nodeAttributes() {
        var items = new ArrayList<String>();
        for (var node : status.nodes()) {
            var values = new TreeMap<>(node.attributes());
            values.putAll(node.transients());
            values.forEach((name, value) -> items.add(node.name() + ": " + name + "=" + value));
        }
        return section("Node attributes", items);
    }

    /** One line for a monitoring system, like {@code crm_mon -s}. */
    public String oneLine(Outlook outlook) {
        var troubles = Assessment.of(status, outlook).faults();
        return Printable.line((troubles.isEmpty()
                ? "CLUSTER OK: "
                : "CLUSTER WARN: " + String.join("; ", troubles) + "; ")
                + counts());
    }

    /**
     * One line as a plugin of Nagios prints it. A bar begins the performance data, and so occurs only there.
     */
    public String nagios(Assessment assessment) {
        var level = assessment.level() == Assessment.Level.DEGRADED ? "WARNING" : assessment.level().name();
        return Printable
                .line("QUORATE " + level + " - "
                        + (assessment.reasons().isEmpty() ? "" : assessment.summary() + "; ") + counts())
                .replace('|', '/')
                + " | nodes=" + status.votes() + ";;;0;" + status.nodes().size() + " resources="
                + active(status.primitives()) + ";;;0;" + status.primitives().size();
    }

    private String counts() {
        return status.votes() + " of " + status.nodes().size() + " nodes online, "
                + active(status.primitives()) + " of " + status.primitives().size()
                + " resources active";
    }
}
