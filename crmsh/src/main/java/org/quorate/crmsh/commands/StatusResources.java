package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.Paint.Tone;

/** Renders the resource list of the status page. */
record StatusResources(StatusPage page, Paint paint) {

    void render(List<JsonAt> resources) {
        var containers = new HashMap<String, JsonAt>();
        resources.stream().filter(each -> each.has("group") || each.has("clone"))
                .forEach(each -> containers.put(each.text("group", each.text("clone", "")), each));
        var primitives = resources.stream().filter(resource -> resource.has("primitive")).toList();
        page.add("");
        if (primitives.isEmpty()) {
            page.add("  No resources are configured."
                    + paint.as(Tone.QUIET, "  (crm configure primitive ...)"));
            return;
        }
        int column = StatusPage.column(primitives.stream().map(r -> r.text("primitive")).toList());
        var last = "";
        for (var primitive : inOrder(primitives, containers)) {
            var container = primitive.text("in", "");
            if (!container.isEmpty() && !container.equals(last)) {
                page.add("  " + paint.as(Tone.STRONG, container)
                        + paint.as(Tone.QUIET, "  " + kind(containers, container)));
            }
            last = container;
            primitive(primitive, column, isCloned(containers, container));
        }
    }

    /** Lists the members of a group together, in start order, at the position of the first one defined. */
    private static List<JsonAt> inOrder(List<JsonAt> primitives, Map<String, JsonAt> containers) {
        var byName = new LinkedHashMap<String, JsonAt>();
        primitives.forEach(primitive -> byName.put(primitive.text("primitive"), primitive));
        var ordered = new LinkedHashSet<JsonAt>();
        for (var primitive : primitives) {
            var container = containers.get(primitive.text("in", ""));
            if (container != null && container.has("members")) {
                container.list("members", JsonAt::text).stream().map(byName::get).filter(Objects::nonNull)
                        .forEach(ordered::add);
            }
            ordered.add(primitive);
        }
        return List.copyOf(ordered);
    }

    private static String kind(Map<String, JsonAt> containers, String id) {
        var container = containers.get(id);
        if (container == null || container.has("group")) {
            var outer = container == null ? "" : container.text("in", "");
            return outer.isEmpty() ? "group" : "group, in " + outer + ", a " + kind(containers, outer);
        }
        return container.flag("promotable", false) ? "promotable clone" : "clone";
    }

    private static boolean isCloned(Map<String, JsonAt> containers, String id) {
        var container = containers.get(id);
        return container != null && (container.has("clone") || container.has("in"));
    }

    private void primitive(JsonAt primitive, int column, boolean isCloned) {
        var running = primitive.list("running", place -> place);
        boolean isBad = running.stream().anyMatch(place -> place.flag("failing", false)
                || place.flag("stopFailed", false));
        boolean isKnown = running.stream().anyMatch(place -> !place.flag("lastKnown", false));
        boolean isStopWanted = primitive.text("targetRole", "Started").equals("Stopped");
        var tone = isBad
                ? Tone.BAD
                : running.isEmpty()
                        ? isStopWanted ? Tone.QUIET : Tone.BAD
                        : (running.size() > 1 && !isCloned) || !isKnown ? Tone.WARNING : Tone.GOOD;
        var where = running.isEmpty()
                ? isStopWanted ? "stopped, as wanted" : "stopped"
                : places(running);
        var extras = new ArrayList<String>();
        if (!primitive.flag("managed", true)) {
            extras.add("unmanaged");
        }
        if (primitive.flag("maintenance", false)) {
            extras.add("maintenance");
        }
        if (primitive.flag("orphan", false)) {
            extras.add("no longer configured");
        }
        primitive.maybe("pending").map(JsonAt::text).ifPresent(extras::add);
        var extra = extras.isEmpty() ? "" : " (" + String.join(", ", extras) + ")";
        int indent = primitive.has("in") ? 4 : 2;
        var name = StatusPage.padded(primitive.text("primitive"), column);
        int left = page.width() - indent - 2 - column - 2 - where.length() - extra.length();
        page.add(" ".repeat(indent) + paint.as(tone, page.mark(isKnown ? 'o' : '-')) + " " + name + "  "
                + paint.as(tone, where) + paint.as(Tone.WARNING, extra)
                + paint.as(Tone.QUIET,
                        left > 16 ? "  " + page.cut(primitive.text("agent", ""), left - 2) : ""));
        primitive.list("blocked", JsonAt::text)
                .forEach(why -> page.wrapped(" ".repeat(indent + 2) + page.mark('!') + " ", why, Tone.BAD));
    }

    /** Formats where a resource runs, such as {@code Promoted on n1; Unpromoted on n2, n3}. */
    private static String places(List<JsonAt> running) {
        var byRole = new TreeMap<String, List<String>>();
        running.forEach(place -> byRole.computeIfAbsent(place.text("role", "Started"), _ -> new ArrayList<>())
                .add(place(place)));
        return byRole.entrySet().stream()
                .map(entry -> (entry.getKey().equals("Started") ? "" : entry.getKey() + " ") + "on "
                        + String.join(", ", entry.getValue()))
                .collect(Collectors.joining("; "));
    }

    private static String place(JsonAt place) {
        return place.text("node") + remarks(place);
    }

    /** The suffix that marks an instance as failed or only last known; empty otherwise. */
    static String remarks(JsonAt place) {
        return (place.flag("stopFailed", false)
                ? " (stop FAILED)"
                : place.flag("failing", false) ? " (FAILED)" : "")
                + (place.flag("lastKnown", false) ? " (last known)" : "");
    }
}
