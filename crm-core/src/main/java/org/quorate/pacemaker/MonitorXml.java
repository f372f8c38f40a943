package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.cib.Element;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Location;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.input.Constraints;

/** The state of a cluster as {@code crm_mon --as-xml} writes it. Agents search its lines as text. */
final class MonitorXml {

    private final Report report;

    private MonitorXml(Report report) {
        this.report = report;
    }

    static Element of(Report report) {
        var xml = new MonitorXml(report);
        return Element.of("crm_mon", "version", Tools.VERSION)
                .withChildren(
                        List.of(xml.summary(), xml.nodes(), xml.resources(), xml.attributes(), xml.bans()));
    }

    private Element summary() {
        var cluster = report.cluster();
        var dc = cluster.nodes().stream().filter(node -> node.is(Node.Flag.DC)).findFirst();
        var instances = cluster.primitives().size();
        return Element.of("summary").withChildren(List.of(Element.of("stack", "type", "quorate"),
                Element.of("current_dc", "present", Boolean.toString(dc.isPresent()), "version",
                        Tools.VERSION,
                        "name", dc.map(Node::name).orElse(""), "id", dc.map(Node::id).orElse(""),
                        "with_quorum", Boolean.toString(cluster.hasQuorum()), "mixed_version", "false"),
                Element.of("nodes_configured", "number", Integer.toString(cluster.nodes().size())),
                Element.of("resources_configured", "number", Integer.toString(instances), "disabled",
                        count(MonitorXml::isDisabled), "blocked",
                        count(primitive -> primitive.is(Flag.BLOCKED))),
                Element.of("cluster_options", "stonith-enabled",
                        Boolean.toString(cluster.options().isFencingEnabled()), "symmetric-cluster",
                        Boolean.toString(cluster.options().isSymmetric()), "no-quorum-policy",
                        cluster.options().value("no-quorum-policy"), "maintenance-mode",
                        Boolean.toString(cluster.options().isMaintenance()))));
    }

    private String count(java.util.function.Predicate<Primitive> which) {
        return Long.toString(report.cluster().primitives().stream().filter(which).count());
    }

    static boolean isDisabled(ScheduledResource resource) {
        return resource.meta("target-role").flatMap(Role::parse).filter(Role.STOPPED::equals).isPresent()
                || resource.parent().filter(MonitorXml::isDisabled).isPresent();
    }

    private Element nodes() {
        return Element.of("nodes")
                .withChildren(report.cluster().nodes().stream().map(MonitorXml::node).toList());
    }

    private static Element node(Node node) {
        return Element.of("node", "name", node.name(), "id", node.id(), "online", is(node, Node.Flag.ONLINE),
                "standby", is(node, Node.Flag.STANDBY), "standby_onfail",
                is(node, Node.Flag.STANDBY_BY_FAILURE), "maintenance", is(node, Node.Flag.MAINTENANCE),
                "pending", is(node, Node.Flag.PENDING), "unclean", is(node, Node.Flag.UNCLEAN), "shutdown",
                is(node, Node.Flag.SHUTDOWN), "is_dc", is(node, Node.Flag.DC), "resources_running",
                Integer.toString(node.running().size()), "type", switch (node.kind()) {
                    case CLUSTER -> "member";
                    case REMOTE, GUEST -> "remote";
                });
    }

    private static String is(Node node, Node.Flag flag) {
        return Boolean.toString(node.is(flag));
    }

    private Element resources() {
        return Element.of("resources")
                .withChildren(report.cluster().resources().stream().map(MonitorXml::resource).toList());
    }

    private static Element resource(ScheduledResource resource) {
        var managed = Boolean.toString(resource.is(Flag.MANAGED));
        var disabled = Boolean.toString(isDisabled(resource));
        var element = switch (resource) {
            case Primitive primitive -> primitive(primitive);
            case Group group -> Element.of("group", "id", Report.name(group), "number_resources",
                    Integer.toString(group.children().size()), "managed", managed, "disabled", disabled);
            case Clone clone -> Element.of("clone", "id", clone.id(), "multi_state",
                    Boolean.toString(clone.isPromotable()), "unique",
                    Boolean.toString(clone.is(Flag.UNIQUE)), "managed", managed, "disabled", disabled,
                    "failed", Boolean.toString(clone.status().isFailed()));
            case Bundle bundle -> Element.of("bundle", "id", bundle.id(), "managed", managed);
        };
        return resource instanceof Primitive
                ? element
                : element.withChildren(resource.children().stream().map(MonitorXml::resource).toList());
    }

    /** The order of attributes matters. Agents expect the role after the id, and the rest after the role. */
    private static Element primitive(Primitive primitive) {
        var element = Element.of("resource", "id", Report.name(primitive), "resource_agent",
                Report.agent(primitive), "role", Report.role(primitive).word());
        var target = primitive.meta("target-role").orElse("");
        return (target.isEmpty() ? element : element.with("target_role", target))
                .with("active", Boolean.toString(!primitive.active().isEmpty()))
                .with("orphaned", Boolean.toString(primitive.is(Flag.REMOVED)))
                .with("blocked", Boolean.toString(primitive.is(Flag.BLOCKED)))
                .with("managed", Boolean.toString(primitive.is(Flag.MANAGED)))
                .with("failed", Boolean.toString(primitive.status().isFailed()))
                .with("failure_ignored", Boolean.toString(primitive.status().isFailureIgnored()))
                .with("nodes_running_on", Integer.toString(primitive.active().size()))
                .withChildren(primitive.active().stream().map(node -> Element.of("node", "name", node.name(),
                        "id", node.id(), "cached", "true")).toList());
    }

    private Element attributes() {
        return Element.of("node_attributes")
                .withChildren(report.cluster().nodes().stream().map(MonitorXml::attributes).toList());
    }

    private static Element attributes(Node node) {
        var shown = new ArrayList<Element>();
        for (Map.Entry<String, String> entry : node.attributes().entrySet()) {
            var name = entry.getKey();
            if (!name.startsWith("#") && !name.startsWith(NodeValues.FAIL_COUNT)
                    && !name.startsWith("last-failure-")) {
                shown.add(Element.of("attribute", "name", name, "value", entry.getValue()));
            }
        }
        return Element.of("node", "name", node.name()).withChildren(shown);
    }

    /** The negative locations, for all roles or for the promoted role. */
    private Element bans() {
        Constraints.read(report.cluster());
        var bans = new ArrayList<Element>();
        for (var location : report.cluster().locations()) {
            location.scores().forEach((node, score) -> {
                if (score.compareTo(Score.ZERO) < 0) {
                    bans.add(ban(location, node, score));
                }
            });
        }
        return Element.of("bans").withChildren(bans);
    }

    private static Element ban(Location location, Node node, Score score) {
        var isPromotedOnly = Boolean.toString(location.role() == Role.PROMOTED);
        return Element.of("ban", "id", location.id(), "resource", location.resource().id(), "node",
                node.name(), "weight", Long.toString(score.value()), "promoted-only", isPromotedOnly,
                "master_only", isPromotedOnly);
    }
}
