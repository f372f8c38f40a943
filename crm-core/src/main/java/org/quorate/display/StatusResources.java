package org.quorate.display;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.display.Paint.Tone;
import org.quorate.model.text.Table;
import org.quorate.status.ResourceLine;

/** Renders the resource list of the status page. */
public record StatusResources(StatusPage page, Paint paint) {

    void render(List<ResourceLine> resources) {
        var byId = new HashMap<String, ResourceLine>();
        resources.forEach(each -> byId.put(each.id(), each));
        var primitives = resources.stream().filter(ResourceLine::isPrimitive).toList();
        page.add("");
        if (primitives.isEmpty()) {
            page.add("  No resources are configured."
                    + paint.as(Tone.QUIET, "  (crm configure primitive ...)"));
            return;
        }
        int column = Table.widest(primitives.stream().map(ResourceLine::id));
        var last = "";
        for (var primitive : inOrder(primitives, byId)) {
            var container = primitive.container();
            if (!container.isEmpty() && !container.equals(last)) {
                page.add("  " + paint.as(Tone.STRONG, container)
                        + paint.as(Tone.QUIET, "  " + kind(byId, container)));
            }
            last = container;
            primitive(primitive, column, isCloned(byId, container));
        }
    }

    /** Lists the members of a group together, in start order, at the position of the first one defined. */
    private static List<ResourceLine> inOrder(List<ResourceLine> primitives, Map<String, ResourceLine> byId) {
        var ids = new LinkedHashSet<String>();
        for (var primitive : primitives) {
            var container = byId.get(primitive.container());
            if (container != null && container.shape() instanceof ResourceLine.Group group) {
                ids.addAll(group.members());
            }
            ids.add(primitive.id());
        }
        return ids.stream().map(byId::get).filter(Objects::nonNull).toList();
    }

    private static String kind(Map<String, ResourceLine> byId, String id) {
        var container = byId.get(id);
        if (container != null && container.shape() instanceof ResourceLine.Clone clone) {
            return clone.isPromotable() ? "promotable clone" : "clone";
        }
        var outer = container == null ? "" : container.container();
        return outer.isEmpty() ? "group" : "group, in " + outer + ", a " + kind(byId, outer);
    }

    private static boolean isCloned(Map<String, ResourceLine> byId, String id) {
        var container = byId.get(id);
        return container != null
                && (container.shape() instanceof ResourceLine.Clone || !container.container().isEmpty());
    }

    private void primitive(ResourceLine primitive, int column, boolean isCloned) {
        var running = primitive.running();
        boolean isKnown = running.stream().anyMatch(place -> !place.isLastKnown());
        var tone = !primitive.isSound()
                ? Tone.BAD
                : running.isEmpty()
                        ? Tone.QUIET
                        : (running.size() > 1 && !isCloned) || !isKnown ? Tone.WARNING : Tone.GOOD;
        var where = running.isEmpty() ? nowhere(primitive) : places(running);
        var extras = new ArrayList<String>();
        if (primitive.isUnmanaged()) {
            extras.add("unmanaged");
        }
        if (primitive.isInMaintenance()) {
            extras.add("maintenance");
        }
        if (primitive.shape() instanceof ResourceLine.Orphan) {
            extras.add("no longer configured");
        }
        if (!primitive.pending().isEmpty()) {
            extras.add(primitive.pending());
        }
        var extra = extras.isEmpty() ? "" : " (" + String.join(", ", extras) + ")";
        int indent = primitive.container().isEmpty() ? 2 : 4;
        int left = page.width() - indent - 2 - column - 2 - where.length() - extra.length();
        page.add(" ".repeat(indent) + paint.as(tone, page.mark(isKnown ? 'o' : '-')) + " "
                + Table.of("  ", column).row(primitive.id(), paint.as(tone, where))
                + paint.as(Tone.WARNING, extra)
                + paint.as(Tone.QUIET,
                        left > 16 ? "  " + page.cut(primitive.agent().orElse(""), left - 2) : ""));
        primitive.troubles().blocked()
                .forEach(why -> page.wrapped(" ".repeat(indent + 2) + page.mark('!') + " ", why, Tone.BAD));
    }

    /** A removed resource is listed only while it may run. */
    private static String nowhere(ResourceLine primitive) {
        if (primitive.shape() instanceof ResourceLine.Orphan) {
            return "may still run";
        }
        return primitive.isStopWanted() ? "stopped, as wanted" : "stopped";
    }

    /** Formats where a resource runs, such as {@code Promoted on n1; Unpromoted on n2, n3}. */
    private static String places(List<ResourceLine.Place> running) {
        var byRole = new TreeMap<String, List<String>>();
        running.forEach(place -> byRole.computeIfAbsent(place.role().word(), _ -> new ArrayList<>())
                .add(place.node() + remarks(place)));
        return byRole.entrySet().stream()
                .map(entry -> (entry.getKey().equals("Started") ? "" : entry.getKey() + " ") + "on "
                        + String.join(", ", entry.getValue()))
                .collect(Collectors.joining("; "));
    }

    /** The suffix that marks an instance as failed or only last known; empty otherwise. */
    public static String remarks(ResourceLine.Place place) {
        return switch (place.health()) {
            case SOUND -> "";
            case FAILING -> " (FAILED)";
            case STOP_FAILED -> " (stop FAILED)";
        } + (place.isLastKnown() ? " (last known)" : "");
    }
}
