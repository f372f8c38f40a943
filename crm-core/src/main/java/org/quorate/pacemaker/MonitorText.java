package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.Element;
import org.quorate.model.Role;
import org.quorate.model.text.Printable;
import org.quorate.pacemaker.MonitorView.Section;
import org.quorate.pacemaker.MonitorView.Style;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.state.Fencing;
import org.quorate.state.Progress;

/**
 * The state of a cluster as {@code crm_mon -1} prints it. Checks search its lines.
 *
 * @param fencings the fencing history, oldest first
 */
record MonitorText(Report report, MonitorView display, List<Fencing> fencings) {

    private static final String ITEM = "  * ";

    static String text(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    String whole() {
        var past = PastOperations.of(report, display);
        var sections = List.of(section("Cluster Summary", summary()), maintenance(),
                section(Section.NODES, "Node List", this::nodes),
                display.has(Section.RESOURCES)
                        ? new ResourceLines(report, display).section()
                        : List.<String>of(),
                section(Section.ATTRIBUTES, "Node Attributes", this::attributes),
                section(Section.OPERATIONS, "Operations", () -> history(past)),
                failCounts(past),
                section(Section.FAILURES, "Failed Resource Actions", () -> past.stream()
                        .flatMap(one -> one.failures().stream()
                                .map(entry -> ITEM + new OperationLines(display).failure(one, entry)))
                        .toList()),
                section(Section.FENCING_FAILED, "Failed Fencing Actions", () -> fencings(false)),
                section(Section.FENCING_SUCCEEDED, "Fencing History", () -> fencings(true)),
                section(Section.TICKETS, "Tickets", this::tickets),
                section(Section.BANS, "Negative Location Constraints", this::bans));
        return sections.stream().filter(lines -> !lines.isEmpty()).map(MonitorText::text)
                .collect(Collectors.joining("\n"));
    }

    private List<String> section(Section section, String heading, Supplier<List<String>> lines) {
        return display.has(section) ? section(heading, lines.get()) : List.of();
    }

    private static List<String> section(String heading, List<String> lines) {
        return lines.isEmpty() ? lines : Stream.concat(Stream.of(heading + ":"), lines.stream()).toList();
    }

    /** The heading stands alone in a healthy cluster. */
    private List<String> failCounts(List<PastOperations> past) {
        return display.has(Section.FAILCOUNTS) && !display.has(Section.OPERATIONS)
                && report.cluster().nodes().stream().anyMatch(node -> node.is(Node.Flag.ONLINE))
                        ? Stream.concat(Stream.of("Migration Summary:"),
                                history(past.stream().filter(PastOperations::hasFailed).toList()).stream())
                                .toList()
                        : List.of();
    }

    private List<String> summary() {
        var cluster = report.cluster();
        var root = cluster.cib().root();
        var lines = new ArrayList<String>();
        if (display.has(Section.STACK)) {
            lines.add("Stack: " + report.option("cluster-infrastructure", "quorate"));
        }
        if (display.has(Section.DC)) {
            lines.add("Current DC: " + report.dc()
                    .map(dc -> name(dc) + " (version " + report.option("dc-version", Tools.VERSION) + ")")
                    .orElse("NONE")
                    + (report.dc().isEmpty() && cluster.hasQuorum()
                            ? ""
                            : " - partition " + (cluster.hasQuorum() ? "with" : "WITHOUT") + " quorum"));
        }
        if (display.has(Section.TIMES)) {
            lines.add("Last updated: " + Report.time(cluster.now(), display.zone()));
            lines.add("Last change: "
                    + " " + report.lastChange(display.zone()) + phrase(" by ", root, "update-user")
                    + phrase(" via ", root, "update-client") + phrase(" on ", root, "update-origin"));
        }
        if (display.has(Section.COUNTS)) {
            lines.add(counted(cluster.nodes().size(), "node") + " configured");
            lines.add(counted(report.count(_ -> true), "resource instance") + " configured" + exceptions());
        }
        if (display.has(Section.OPTIONS)) {
            lines.addAll(options());
        }
        return lines.stream().map(line -> ITEM + line).toList();
    }

    private static String phrase(String word, Element root, String name) {
        return root.attribute(name).filter(text -> !text.isEmpty()).map(text -> word + text).orElse("");
    }

    private static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private String exceptions() {
        long disabled = report.count(Report::isDisabled);
        long blocked = report.count(primitive -> primitive.is(Flag.BLOCKED));
        var parts = Stream.of(disabled + " DISABLED", blocked + " BLOCKED from further action due to failure")
                .filter(part -> !part.startsWith("0 ")).toList();
        return parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")";
    }

    private List<String> options() {
        var options = report.cluster().options();
        return List.of("STONITH of failed nodes " + (options.isFencingEnabled() ? "enabled" : "disabled"),
                "Cluster is " + (options.isSymmetric() ? "symmetric" : "asymmetric"),
                "No quorum policy: " + switch (options.value("no-quorum-policy")) {
                    case "ignore" -> "Ignore";
                    case "freeze" -> "Freeze resources";
                    case "demote" -> "Demote promotable resources and stop all other resources";
                    case "fence", "suicide" -> "Suicide";
                    default -> "Stop ALL resources";
                });
    }

    private List<String> maintenance() {
        var options = report.cluster().options();
        var heading = "*** Resource management is DISABLED ***";
        if (display.has(Section.MAINT_MODE) && options.isMaintenance()) {
            return List.of(" ".repeat(14) + heading,
                    "  The cluster will not attempt to start, stop or recover services");
        }
        return display.has(Section.MAINT_MODE) && options.isOn("stop-all-resources")
                ? List.of("    " + heading, "  The cluster will keep all resources stopped")
                : List.of();
    }

    private String name(Node node) {
        return node.name() + (display.has(Style.SHOW_DETAIL) ? " (" + node.id() + ")" : "");
    }

    private List<String> nodes() {
        var lines = new ArrayList<String>();
        var plain = new TreeMap<String, List<String>>(Comparator.reverseOrder());
        for (var node : report.cluster().nodes().stream().filter(display::shows).toList()) {
            var state = state(node) + health(node);
            if (display.has(Style.GROUP_BY_NODE)) {
                lines.addAll(withResources(node, state));
            } else if (!display.has(Style.SHOW_DETAIL) && state.matches("online|OFFLINE")) {
                plain.computeIfAbsent(state.replace("online", "Online"), _ -> new ArrayList<>())
                        .add(node.name());
            } else {
                lines.add(ITEM + "Node " + name(node) + ": " + state);
            }
        }
        plain.forEach((state, names) -> lines.add(ITEM + state + ": [ " + String.join(" ", names) + " ]"));
        return lines;
    }

    private List<String> withResources(Node node, String state) {
        var running = node.running().stream().filter(display::shows).toList();
        if (display.has(Style.BRIEF) && running.isEmpty()) {
            return List.of();
        }
        var resources = display.has(Style.BRIEF)
                ? BriefLines.of(running).withoutNodes()
                : running.stream().flatMap(resource -> resource.primitives().stream())
                        .map(primitive -> ResourceLines.line(primitive, false));
        return Stream.concat(
                Stream.of(ITEM + "Node " + name(node) + ": " + state + ":", "  " + ITEM + "Resources:"),
                resources.map(line -> "    " + ITEM + line)).toList();
    }

    private static String state(Node node) {
        boolean isOnline = node.is(Node.Flag.ONLINE);
        if (node.is(Node.Flag.UNCLEAN)) {
            return "UNCLEAN (" + (isOnline ? "online" : "offline") + ")";
        }
        if (node.is(Node.Flag.PENDING)) {
            return "pending";
        }
        var mode = node.is(Node.Flag.STANDBY_BY_FAILURE)
                ? "standby (on-fail)"
                : node.is(Node.Flag.STANDBY)
                        ? "standby" + (isOnline && !node.running().isEmpty()
                                ? " (with active "
                                        + "resources)"
                                : "")
                        : node.is(Node.Flag.MAINTENANCE) ? "maintenance" : "";
        if (isOnline) {
            return mode.isEmpty() ? "online" : mode;
        }
        return mode.isEmpty() ? "OFFLINE" : "OFFLINE (" + mode + ")";
    }

    private String health(Node node) {
        var health = report.health(node);
        return health.equals("green") ? "" : " (health is " + health.toUpperCase(Locale.ROOT) + ")";
    }

    private List<String> attributes() {
        var lines = new ArrayList<String>();
        for (var node : report.cluster().nodes()) {
            var shown = Report.attributes(node);
            if (display.shows(node) && node.is(Node.Flag.ONLINE) && !shown.isEmpty()) {
                lines.add(ITEM + "Node: " + name(node) + ":");
                shown.forEach((name, value) -> lines
                        .add("  " + ITEM + "%-32s\t: %-10s".formatted(name, Printable.line(value))));
            }
        }
        return lines;
    }

    private List<String> history(List<PastOperations> all) {
        var lines = new ArrayList<String>();
        var nodes = new HashSet<Node>();
        for (var past : all) {
            if (nodes.add(past.node())) {
                lines.add(ITEM + "Node: " + name(past.node()) + ":");
            }
            lines.add("  " + ITEM + past.name() + ": migration-threshold=" + past.threshold()
                    + (past.hasFailed()
                            ? " fail-count=" + past.count().value() + " last-failure='"
                                    + Report.time(past.lastFailure(), display.zone()) + "'"
                            : "")
                    + (display.has(Section.OPERATIONS) ? ":" : ""));
            if (display.has(Section.OPERATIONS)) {
                past.entries().forEach(
                        entry -> lines.add("    " + ITEM + new OperationLines(display).operation(entry)));
            }
        }
        return lines;
    }

    private List<String> fencings(boolean isDone) {
        return fencings.reversed().stream()
                .filter(one -> (one.ending() == Progress.Ending.SUCCEEDED) == isDone)
                .map(one -> ITEM + "reboot of " + one.target() + (isDone ? " successful" : " failed") + ": "
                        + "delegate="
                        + one.how() + ", completed='" + Report.time(one.at(), display.zone()) + "'")
                .toList();
    }

    private List<String> tickets() {
        return report.cluster().tickets().values().stream().map(ticket -> ITEM + ticket.id() + ":\t"
                + (ticket.isGranted() ? "granted" : "revoked") + (ticket.isStandby() ? " [standby]" : ""))
                .toList();
    }

    private List<String> bans() {
        return report.bans().stream().filter(ban -> display.shows(ban.node()))
                .map(ban -> ITEM + ban.location().id() + "\tprevents " + ban.location().resource().id()
                        + " from running " + (ban.location().role() == Role.PROMOTED
                                ? "as "
                                        + "Promoted "
                                : "")
                        + "on "
                        + name(ban.node()))
                .toList();
    }

    /** The one line of {@code --simple-status}. It is a warning if it begins with CLUSTER WARN. */
    String simple() {
        var nodes = report.cluster().nodes();
        var warnings = new ArrayList<String>();
        if (report.dc().isEmpty()) {
            warnings.add("No DC");
        }
        nodes.stream().filter(node -> !node.is(Node.Flag.ONLINE))
                .forEach(node -> warnings.add("offline node: " + node.name()));
        long standby = nodes.stream().filter(node -> node.is(Node.Flag.STANDBY)).count();
        long maintained = nodes.stream().filter(node -> node.is(Node.Flag.MAINTENANCE)).count();
        return warnings.isEmpty()
                ? "CLUSTER OK: " + counted(nodes.size() - standby - maintained, "node") + " online"
                        + (standby > 0 ? ", " + counted(standby, "standby node") : "")
                        + (maintained > 0 ? ", " + counted(maintained, "maintenance node") : "") + ", "
                        + counted(report.count(_ -> true), "resource instance") + " configured"
                : "CLUSTER WARN: " + String.join(", ", warnings);
    }
}
