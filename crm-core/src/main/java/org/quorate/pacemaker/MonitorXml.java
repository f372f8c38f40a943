package org.quorate.pacemaker;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.cib.Element;
import org.quorate.model.Role;
import org.quorate.model.text.Durations;
import org.quorate.pacemaker.MonitorView.Section;
import org.quorate.pacemaker.MonitorView.Style;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.HistoryEntry;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.state.Fencing;
import org.quorate.state.Progress;

/**
 * The state of a cluster as {@code crm_mon} writes it in XML, valid against Pacemaker's {@code
 * api-result.rng}. Agents search its lines as text, so the order of attributes matters.
 *
 * @param fencings the fencing history, oldest first
 */
record MonitorXml(Report report, MonitorView display, List<Fencing> fencings) {

    private static final DateTimeFormatter UTC = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'")
            .withZone(ZoneOffset.UTC);

    List<Element> sections() {
        var past = PastOperations.of(report, display);
        var nodes = report.cluster().nodes().stream().filter(display::shows).toList();
        var sections = new ArrayList<>(List.of(summary()));
        add(sections, Section.NODES, "nodes", () -> nodes.stream().map(this::node));
        add(sections, Section.RESOURCES, "resources", () -> resources(report.cluster().resources()));
        add(sections, Section.ATTRIBUTES, "node_attributes", () -> nodes.stream().map(MonitorXml::attributes)
                .filter(node -> !node.children().isEmpty()));
        add(sections, display.has(Section.OPERATIONS) ? Section.OPERATIONS : Section.FAILCOUNTS,
                "node_history",
                () -> nodes.stream().map(node -> Element.of("node", "name", node.name()).withChildren(
                        past.stream().filter(one -> one.node() == node).map(this::history).toList()))
                        .filter(node -> !node.children().isEmpty()));
        add(sections, Section.FAILURES, "failures",
                () -> past.stream()
                        .flatMap(one -> one.failures().stream().map(entry -> failure(one, entry))));
        add(sections, Section.FENCING_FAILED, "fence_history",
                () -> fencings.reversed().stream().map(MonitorXml::fencing));
        add(sections, Section.TICKETS, "tickets", () -> report.cluster().tickets().values().stream()
                .map(ticket -> Element.of("ticket", "id", ticket.id(), "status",
                        ticket.isGranted() ? "granted" : "revoked", "standby", is(ticket.isStandby()))));
        add(sections, Section.BANS, "bans",
                () -> report.bans().stream().filter(ban -> display.shows(ban.node())).map(MonitorXml::ban));
        return sections;
    }

    /** Clients expect the nodes and the resources even if there are none. */
    private void add(List<Element> sections, Section section, String name,
            Supplier<Stream<Element>> children) {
        if (display.has(section)) {
            var element = Element.of(name).withChildren(children.get().toList());
            if (!element.children().isEmpty() || section == Section.NODES || section == Section.RESOURCES) {
                sections.add(element);
            }
        }
    }

    private static String is(boolean truth) {
        return Boolean.toString(truth);
    }

    private Element summary() {
        var cluster = report.cluster();
        var root = cluster.cib().root();
        var options = cluster.options();
        var parts = new ArrayList<Element>();
        if (display.has(Section.STACK)) {
            parts.add(Element.of("stack", "type", report.option("cluster-infrastructure", "quorate")));
        }
        if (display.has(Section.DC)) {
            parts.add(Element.of("current_dc", "present", is(report.dc().isPresent()), "version",
                    report.option("dc-version", Tools.VERSION), "name",
                    report.dc().map(Node::name).orElse(""), "id",
                    report.dc().map(Node::id).orElse(""), "with_quorum", is(cluster.hasQuorum()),
                    "mixed_version",
                    "false"));
        }
        if (display.has(Section.TIMES)) {
            var changed = report.lastChange(display.zone());
            parts.add(Element.of("last_update", "time", Report.time(cluster.now(), display.zone())));
            parts.add(Element.of("last_change", "time",
                    changed.isEmpty() ? Report.time(Instant.EPOCH, display.zone()) : changed, "user",
                    root.attribute("update-user", ""), "client", root.attribute("update-client", ""),
                    "origin",
                    root.attribute("update-origin", "")));
        }
        if (display.has(Section.COUNTS)) {
            parts.add(Element.of("nodes_configured", "number", Integer.toString(cluster.nodes().size())));
            parts.add(Element.of("resources_configured", "number", Long.toString(report.count(_ -> true)),
                    "disabled",
                    Long.toString(report.count(Report::isDisabled)), "blocked",
                    Long.toString(report.count(primitive -> primitive.is(Flag.BLOCKED)))));
        }
        if (display.has(Section.OPTIONS)) {
            parts.add(Element.of("cluster_options", "stonith-enabled", is(options.isFencingEnabled()),
                    "symmetric-cluster", is(options.isSymmetric()), "no-quorum-policy",
                    options.value("no-quorum-policy"), "maintenance-mode", is(options.isMaintenance()),
                    "stop-all-resources", is(options.isOn("stop-all-resources")), "stonith-timeout-ms",
                    milliseconds("fencing-timeout"), "priority-fencing-delay-ms",
                    milliseconds("priority-fencing-delay")));
        }
        return Element.of("summary").withChildren(parts);
    }

    private String milliseconds(String option) {
        return Long.toString(
                Durations.parse(report.cluster().options().value(option)).orElse(Duration.ZERO).toMillis());
    }

    private Element node(Node node) {
        boolean isExpected = report.cluster().cib().nodeStates().stream()
                .anyMatch(state -> state.id().equals(node.id())
                        && state.attribute("expected", "").equals("member"));
        return Element.of("node", "name", node.name(), "id", node.id(), "online",
                is(node.is(Node.Flag.ONLINE)),
                "health", report.health(node), "standby", is(node.is(Node.Flag.STANDBY)), "standby_onfail",
                is(node.is(Node.Flag.STANDBY_BY_FAILURE)),
                "maintenance", is(node.is(Node.Flag.MAINTENANCE)), "pending", is(node.is(Node.Flag.PENDING)),
                "unclean", is(node.is(Node.Flag.UNCLEAN)), "shutdown", is(node.is(Node.Flag.SHUTDOWN)),
                "expected_up",
                is(isExpected), "is_dc", is(node.is(Node.Flag.DC)), "resources_running",
                Integer.toString(node.running().size()), "type", node.isRemoteOrGuest() ? "remote" : "member")
                .withChildren(
                        display.has(Style.GROUP_BY_NODE) ? resources(node.running()).toList() : List.of());
    }

    private Stream<Element> resources(Collection<ScheduledResource> resources) {
        return resources.stream().filter(display::lists).map(this::resource);
    }

    private Element resource(ScheduledResource resource) {
        var managed = is(resource.is(Flag.MANAGED));
        var disabled = is(Report.isDisabled(resource));
        var failed = is(resource.primitives().stream().anyMatch(primitive -> primitive.status().isFailed()));
        var children = resources(resource.children()).toList();
        return switch (resource) {
            case Primitive primitive -> primitive(primitive);
            case Group group -> Element.of("group", "id", group.id(), "number_resources",
                    Integer.toString(group.children().size()), "managed", managed, "disabled", disabled)
                    .withChildren(children);
            case Clone clone -> withTarget(Element.of("clone", "id", clone.id(), "multi_state",
                    is(clone.isPromotable()), "unique", is(clone.is(Flag.UNIQUE)), "managed", managed,
                    "disabled",
                    disabled, "failed", is(clone.status().isFailed()), "failure_ignored",
                    is(clone.status().isFailureIgnored())), clone).withChildren(children);
            case Bundle bundle ->
                Element.of("bundle", "id", bundle.id(), "type", "docker", "image", "", "unique",
                        is(bundle.is(Flag.UNIQUE)), "managed", managed, "failed", failed);
        };
    }

    private static Element withTarget(Element element, ScheduledResource resource) {
        return resource.meta("target-role").map(role -> element.with("target_role", role)).orElse(element);
    }

    private static Element primitive(Primitive primitive) {
        return withTarget(Element.of("resource", "id", Report.name(primitive), "resource_agent",
                Report.agent(primitive), "role", Report.state(primitive)), primitive)
                .with("active", is(!primitive.active().isEmpty()))
                .with("orphaned", is(primitive.is(Flag.REMOVED)))
                .with("blocked", is(primitive.is(Flag.BLOCKED)))
                .with("managed", is(primitive.is(Flag.MANAGED)))
                .with("failed", is(primitive.status().isFailed()))
                .with("failure_ignored", is(primitive.status().isFailureIgnored()))
                .with("nodes_running_on", Integer.toString(primitive.active().size()))
                .withChildren(primitive.active().stream()
                        .map(node -> Element.of("node", "name", node.name(), "id", node.id(), "cached",
                                "true"))
                        .toList());
    }

    private static Element attributes(Node node) {
        return Element.of("node", "name", node.name())
                .withChildren(Report.attributes(node).entrySet().stream()
                        .map(one -> Element.of("attribute", "name", one.getKey(), "value", one.getValue()))
                        .toList());
    }

    private Element history(PastOperations past) {
        var element = Element.of("resource_history", "id", past.name(), "orphan",
                is(past.resource().is(Flag.REMOVED)),
                "migration-threshold", Integer.toString(past.threshold()));
        if (past.hasFailed()) {
            element = element.with("fail-count", Integer.toString(past.count().value())).with("last-failure",
                    Report.time(past.lastFailure(), display.zone()));
        }
        return element.withChildren(
                display.has(Section.OPERATIONS)
                        ? past.entries().stream().map(this::operation).toList()
                        : List.of());
    }

    private Element operation(HistoryEntry entry) {
        var element = Element.of("operation_history", "call", PastOperations.detail(entry, "call-id", "0"),
                "task",
                PastOperations.task(entry), "rc", Integer.toString(entry.exit()), "rc_text",
                PastOperations.exit(entry));
        return (entry.intervalMs() > 0 ? element.with("interval", entry.intervalMs() + "ms") : element)
                .with("last-rc-change", Report.time(entry.detail().at(), display.zone()))
                .with("exec-time", PastOperations.detail(entry, "exec-time", "0") + "ms")
                .with("queue-time", "0ms");
    }

    private static Element failure(PastOperations past, HistoryEntry entry) {
        return Element.of("failure", "op_key", past.key(entry), "node", past.node().name(), "exitstatus",
                PastOperations.exit(entry), "exitreason", PastOperations.detail(entry, "exit-reason", "none"),
                "exitcode", Integer.toString(entry.exit()), "call",
                PastOperations.detail(entry, "call-id", "0"),
                "status", PastOperations.status(entry), "last-rc-change", UTC.format(entry.detail().at()),
                "queued",
                "0", "exec", PastOperations.detail(entry, "exec-time", "0"), "interval",
                Long.toString(entry.intervalMs()), "task", entry.task());
    }

    private static Element fencing(Fencing fencing) {
        return Element.of("fence_event", "status",
                fencing.ending() == Progress.Ending.SUCCEEDED ? "success" : "failed",
                "delegate", fencing.how(), "action", "reboot", "target", fencing.target().value(), "client",
                "quorated", "origin", "", "completed", UTC.format(fencing.at()));
    }

    private static Element ban(Report.Ban ban) {
        var isPromotedOnly = is(ban.location().role() == Role.PROMOTED);
        return Element.of("ban", "id", ban.location().id(), "resource", ban.location().resource().id(),
                "node",
                ban.node().name(), "weight", Integer.toString(ban.score().value()), "promoted-only",
                isPromotedOnly,
                "master_only", isPromotedOnly);
    }
}
