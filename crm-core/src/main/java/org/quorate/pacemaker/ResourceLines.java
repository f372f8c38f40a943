package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Role;
import org.quorate.pacemaker.MonitorView.Style;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;

/** The resources as {@code crm_mon} and {@code crm_resource --list} print them. */
record ResourceLines(Report report, MonitorView display) {

    private static final String ITEM = "  * ";

    /** The section with its heading. */
    List<String> section() {
        boolean isByNode = display.has(Style.GROUP_BY_NODE);
        if (isByNode && !display.has(Style.INACTIVE)) {
            return List.of();
        }
        var lines = new ArrayList<String>();
        var listed = report.cluster().resources().stream()
                .filter(resource -> isByNode ? !isWhollyActive(resource) : isListed(resource)).toList();
        boolean isCounted = display.has(Style.BRIEF) && !isByNode;
        if (isCounted) {
            var brief = BriefLines.of(listed);
            (display.has(Style.INACTIVE) ? brief.all() : brief.active())
                    .forEach(line -> lines.add(ITEM + line));
        }
        listed.stream().filter(resource -> !(isCounted && resource instanceof Primitive))
                .forEach(resource -> add(resource, ITEM, lines));
        var kind = isByNode ? "inactive " : display.has(Style.INACTIVE) ? "" : "active ";
        if (lines.isEmpty()) {
            lines.add(ITEM + "No " + kind + "resources");
        }
        lines.addFirst(isByNode
                ? "Inactive Resources:"
                : display.has(Style.INACTIVE) ? "Full List of Resources:" : "Active Resources:");
        return List.copyOf(lines);
    }

    private static boolean isWhollyActive(ScheduledResource resource) {
        return resource.primitives().stream().allMatch(Report::isActive);
    }

    private boolean isListed(ScheduledResource resource) {
        return display.lists(resource) && (display.has(Style.INACTIVE) || Report.isActive(resource));
    }

    private void add(ScheduledResource resource, String item, List<String> lines) {
        if (resource instanceof Primitive primitive) {
            lines.add(item + line(primitive, true));
        } else if (resource instanceof Clone clone) {
            lines.add(item + "Clone Set: " + clone.id() + " ["
                    + clone.children().stream().findFirst()
                            .map(child -> ScheduledResource.withoutNumber(child.id()))
                            .orElse("")
                    + "]" + remarks(clone, clone.isPromotable() ? "promotable" : "",
                            clone.is(Flag.UNIQUE) ? "unique" : "")
                    + ":");
            addInstances(clone, "  " + item, lines);
        } else {
            var members = resource.children().stream().filter(this::isListed).toList();
            long hidden = display.has(Style.INACTIVE)
                    ? 0
                    : resource.children().stream().filter(child -> !Report.isActive(child)).count();
            lines.add(item + (resource instanceof Bundle ? "Container bundle set: " : "Resource Group: ")
                    + resource.id()
                    + remarks(resource,
                            hidden == 0 ? "" : hidden + (hidden == 1 ? " member" : " members") + " inactive")
                    + ":");
            if (display.has(Style.BRIEF)) {
                BriefLines.of(resource.children()).all().forEach(line -> lines.add("  " + item + line));
            } else {
                members.forEach(member -> add(member, "  " + item, lines));
            }
        }
    }

    private static String remarks(ScheduledResource resource, String... first) {
        return bracketed(
                Stream.concat(Stream.of(first), Stream.of(resource.is(Flag.MANAGED) ? "" : "unmanaged",
                        Report.isDisabled(resource) ? "disabled" : "")));
    }

    private static String bracketed(Stream<String> remarks) {
        var text = remarks.filter(remark -> !remark.isEmpty()).collect(Collectors.joining(", "));
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    /** Healthy anonymous instances are summed up by role. */
    private void addInstances(Clone clone, String item, List<String> lines) {
        var byRole = new EnumMap<Role, List<Node>>(Role.class);
        for (var instance : clone.children()) {
            if (display.has(Style.SHOW_DETAIL) ? isListed(instance) : isSpecial(clone, instance)) {
                add(instance, item, lines);
            } else if (!display.has(Style.SHOW_DETAIL)) {
                Report.places(instance).forEach(
                        place -> byRole.computeIfAbsent(place.role(), _ -> new ArrayList<>())
                                .add(place.node()));
            }
        }
        for (var role : List.of(Role.PROMOTED, Role.UNPROMOTED, Role.STARTED)) {
            addNodes(item + role.word(), byRole.getOrDefault(role, List.of()), lines);
        }
        var used = Report.places(clone).stream().map(Report.Place::node).toList();
        if (display.has(Style.INACTIVE) && !display.has(Style.SHOW_DETAIL) && !clone.is(Flag.UNIQUE)
                && used.size() < clone.limits().max()) {
            var stopped = item + "Stopped" + (Report.isDisabled(clone) ? " (disabled)" : "");
            report.cluster().nodes().stream().filter(node -> !used.contains(node))
                    .collect(Collectors.groupingBy(
                            node -> bracketed(PastOperations.refusal(clone, node::equals).stream()
                                    .filter(_ -> clone.children().getFirst() instanceof Primitive)),
                            TreeMap::new, Collectors.toList()))
                    .forEach((why, nodes) -> addNodes(stopped + why, nodes, lines));
        }
    }

    private boolean isSpecial(Clone clone, ScheduledResource instance) {
        return display.lists(instance) && (clone.is(Flag.UNIQUE) || (Report.isActive(instance)
                && instance.primitives().stream()
                        .anyMatch(one -> one.status().isFailed() || !one.is(Flag.MANAGED)
                                || one.active().isEmpty() || !one.status().pendingTask().isEmpty()
                                || one.active().stream().anyMatch(node -> !node.is(Node.Flag.ONLINE)))));
    }

    private void addNodes(String label, List<Node> nodes, List<String> lines) {
        var names = nodes.stream().filter(display::shows).sorted().map(Node::name).toList();
        if (!names.isEmpty()) {
            lines.add(label + ": [ " + String.join(" ", names) + " ]");
        }
    }

    static String line(Primitive primitive, boolean hasNodes) {
        var names = hasNodes ? primitive.active().stream().map(Node::name).toList() : List.<String>of();
        var state = !primitive.status().isFailed()
                ? Report.state(primitive)
                : Report.role(primitive) == Role.PROMOTED ? "FAILED Promoted" : "FAILED";
        var refusal = primitive.active().isEmpty() && !primitive.status().isFailed()
                ? PastOperations.refusal(primitive, _ -> true).map(why -> " (" + why + ") ").orElse("")
                : "";
        return Report.name(primitive) + "\t(" + Report.agent(primitive) + "):\t "
                + (primitive.is(Flag.REMOVED) ? "ORPHANED " : "") + state
                + (names.size() == 1 ? " " + names.getFirst() : "") + refusal + flags(primitive)
                + (names.size() > 1 ? " [ " + String.join(" ", names) + " ]" : "");
    }

    private static String flags(Primitive primitive) {
        boolean isUnclean = primitive.active().size() == 1 && primitive.active().stream()
                .allMatch(node -> node.is(Node.Flag.UNCLEAN) && !node.is(Node.Flag.ONLINE));
        return bracketed(Stream.of(isUnclean ? "UNCLEAN" : "",
                primitive.status().pendingTask().equals("monitor") ? "Monitoring" : "",
                Report.isDisabled(primitive) ? "disabled" : "",
                primitive.is(Flag.BLOCKED) ? "blocked" : primitive.is(Flag.MANAGED) ? "" : "unmanaged",
                primitive.status().isFailureIgnored() ? "failure ignored" : ""));
    }
}
