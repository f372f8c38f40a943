package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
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
        report.cluster().resources().stream()
                .filter(resource -> isByNode ? !isWhollyActive(resource) : isListed(resource))
                .forEach(resource -> add(resource, ITEM, lines));
        var kind = isByNode ? "inactive " : display.has(Style.INACTIVE) ? "" : "active ";
        if (lines.isEmpty()) {
            lines.add(ITEM + "No " + kind + "resources");
        }
        lines.addFirst(isByNode
                ? "Inactive Resources:"
                : display.has(Style.INACTIVE) ? "Full List of Resources:" : "Active Resources:");
        return lines;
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
                    + "]" + (clone.isPromotable() ? " (promotable)" : "")
                    + (clone.is(Flag.UNIQUE) ? " (unique)" : "")
                    + remarks(clone) + ":");
            addInstances(clone, "  " + item, lines);
        } else {
            var members = resource.children().stream().filter(this::isListed).toList();
            long hidden = display.has(Style.INACTIVE)
                    ? 0
                    : resource.children().stream().filter(child -> !Report.isActive(child)).count();
            lines.add(item + (resource instanceof Bundle ? "Container bundle set: " : "Resource Group: ")
                    + resource.id()
                    + (hidden == 0
                            ? ""
                            : " (" + hidden + (hidden == 1 ? " member" : " members")
                                    + " inactive)")
                    + remarks(resource) + ":");
            members.forEach(member -> add(member, "  " + item, lines));
        }
    }

    private static String remarks(ScheduledResource resource) {
        return (resource.is(Flag.MANAGED) ? "" : " (unmanaged)")
                + (Report.isDisabled(resource) ? " (disabled)" : "");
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
            addNodes(item + "Stopped" + (Report.isDisabled(clone) ? " (disabled)" : ""),
                    report.cluster().nodes().stream().filter(node -> !used.contains(node)).toList(), lines);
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
        var names = primitive.active().stream().map(Node::name).toList();
        var places = !hasNodes || names.isEmpty()
                ? ""
                : names.size() == 1 ? " " + names.getFirst() : " [ " + String.join(" ", names) + " ]";
        var role = Report.role(primitive);
        var state = !primitive.status().isFailed()
                ? Report.state(primitive)
                : role == Role.PROMOTED ? "FAILED Promoted" : role == Role.STOPPED ? "Stopped" : "FAILED";
        var remarks = new ArrayList<String>();
        if (primitive.active().stream().anyMatch(node -> node.is(Node.Flag.UNCLEAN))) {
            remarks.add("UNCLEAN");
        }
        if (Report.isDisabled(primitive)) {
            remarks.add("disabled");
        }
        if (primitive.is(Flag.BLOCKED) || !primitive.is(Flag.MANAGED)) {
            remarks.add(primitive.is(Flag.BLOCKED) ? "blocked" : "unmanaged");
        }
        if (primitive.status().isFailureIgnored()) {
            remarks.add("failure ignored");
        }
        return Report.name(primitive) + "\t(" + Report.agent(primitive) + "):\t "
                + (primitive.is(Flag.REMOVED) ? "ORPHANED " : "") + state + places
                + (remarks.isEmpty() ? "" : " (" + String.join(", ", remarks) + ")");
    }
}
