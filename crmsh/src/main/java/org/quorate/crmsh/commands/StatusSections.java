package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.codec.JsonAt;
import org.quorate.model.Printable;

/** The optional sections of the status page, as in crmsh. Each begins with an empty line and a title. */
record StatusSections(JsonAt status, Paint paint) {

    List<String> section(String title, List<String> items) {
        var lines = new ArrayList<>(List.of("", paint.as(Paint.Tone.STRONG, title)));
        (items.isEmpty() ? List.of("none") : items).forEach(item -> lines.add("  " + Printable.line(item)));
        return lines;
    }

    private List<JsonAt> primitives() {
        return new ResourceStates(status).primitives(List.of());
    }

    /** For {@code bynode} the resources under their nodes; otherwise a count for each agent. */
    List<String> resources(Set<String> forms) {
        var primitives = primitives();
        if (!forms.contains("bynode")) {
            var byAgent = primitives.stream().collect(Collectors.groupingBy(
                    each -> each.text("agent", "no longer configured"), TreeMap::new, Collectors.toList()));
            return section("Resources", byAgent.entrySet().stream().map(entry -> active(entry.getValue())
                    + " of " + entry.getValue().size() + " active  " + entry.getKey()).toList());
        }
        var byNode = new TreeMap<String, List<String>>();
        for (var primitive : primitives) {
            primitive.list("running", place -> place)
                    .forEach(place -> byNode.computeIfAbsent(place.text("node"), _ -> new ArrayList<>())
                            .add(primitive.text("primitive") + "  " + place.text("role", "Started")
                                    + StatusResources.remarks(place) + "  " + primitive.text("agent", "")));
        }
        var lines = new ArrayList<String>();
        byNode.forEach((node, items) -> lines.addAll(section("On " + node, items)));
        lines.addAll(
                section("Inactive", primitives.stream().filter(each -> ResourceStates.nodes(each).isEmpty())
                        .map(each -> each.text("primitive") + "  " + each.text("agent", "")).toList()));
        return lines;
    }

    private static long active(List<JsonAt> primitives) {
        return primitives.stream().filter(each -> !ResourceStates.nodes(each).isEmpty()).count();
    }

    List<String> failCounts() {
        var counts = new TreeMap<String, Long>();
        for (var primitive : primitives()) {
            primitive.list("failed", each -> each)
                    .forEach(failure -> counts.merge(
                            primitive.text("primitive") + " on " + failure.text("node"),
                            failure.whole("count", 0), Long::sum));
        }
        return section("Fail counts",
                counts.entrySet().stream().filter(entry -> entry.getValue() > 0).map(
                        entry -> entry.getKey() + ": fail-count=" + ResourceFailures.text(entry.getValue()))
                        .toList());
    }

    List<String> nodeAttributes() {
        var items = new ArrayList<String>();
        for (var node : status.list("nodes", each -> each)) {
            var values = new TreeMap<>(node.texts("attributes"));
            values.putAll(node.texts("transient"));
            values.forEach((name, value) -> items.add(node.text("node") + ": " + name + "=" + value));
        }
        return section("Node attributes", items);
    }

    /** One line for a monitoring system, like {@code crm_mon -s}. */
    String oneLine() {
        var nodes = status.list("nodes", each -> each);
        var troubles = ClusterHealth.troubles(status);
        return Printable.line(
                (troubles.isEmpty() ? "CLUSTER OK: " : "CLUSTER WARN: " + String.join("; ", troubles) + "; ")
                        + nodes.stream().filter(StatusView::isMember).count() + " of " + nodes.size()
                        + " nodes online, " + active(primitives()) + " of " + primitives().size()
                        + " resources active");
    }
}
