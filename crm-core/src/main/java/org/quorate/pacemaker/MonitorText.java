package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;

/** The state of a cluster as {@code crm_mon -1} and {@code crm_resource --list} print it. */
final class MonitorText {

    private MonitorText() {}

    static String of(Report report) {
        var lines = new ArrayList<String>();
        var dc = report.cluster().nodes().stream().filter(node -> node.is(Node.Flag.DC)).map(Node::name)
                .findFirst().orElse("NONE");
        lines.add("Cluster Summary:");
        lines.add("  * Current DC: " + dc + " - partition "
                + (report.cluster().hasQuorum() ? "with quorum" : "WITHOUT quorum"));
        lines.add("");
        lines.add("Node List:");
        report.cluster().nodes().forEach(node -> lines.add("  * Node " + node.name() + ": " + state(node)));
        lines.add("");
        lines.addAll(resources(report));
        return text(lines);
    }

    static String text(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private static String state(Node node) {
        var state = (node.is(Node.Flag.UNCLEAN) ? "UNCLEAN " : "")
                + (node.is(Node.Flag.ONLINE) ? "online" : "OFFLINE");
        return node.is(Node.Flag.STANDBY)
                ? state + ", standby"
                : node.is(Node.Flag.MAINTENANCE) ? state + ", maintenance" : state;
    }

    static List<String> resources(Report report) {
        var lines = new ArrayList<String>();
        lines.add("Full List of Resources:");
        report.cluster().resources().forEach(resource -> add(resource, "  * ", lines));
        return lines;
    }

    private static void add(ScheduledResource resource, String indent, List<String> lines) {
        if (resource instanceof Primitive primitive) {
            lines.add(indent + line(primitive));
            return;
        }
        var kind = resource instanceof Clone clone
                ? "Clone Set" + (clone.isPromotable() ? " (promotable)" : "")
                : "Resource Group";
        lines.add(indent + kind + ": " + Report.name(resource) + ":");
        resource.children().forEach(child -> add(child, "  " + indent, lines));
    }

    private static String line(Primitive primitive) {
        var places = primitive.active().stream().map(Node::name).collect(Collectors.joining(" "));
        return Report.name(primitive) + "\t(" + Report.agent(primitive) + "):\t "
                + (primitive.status().isFailed() ? "FAILED " : "") + Report.role(primitive).word()
                + (places.isEmpty() ? "" : " " + places)
                + (MonitorXml.isDisabled(primitive) ? " (disabled)" : "")
                + (primitive.is(Flag.MANAGED) ? "" : " (unmanaged)");
    }
}
