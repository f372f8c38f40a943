package org.quorate.metrics;

import static org.quorate.metrics.Exposition.bit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.model.Secrets;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.EnumWords;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Failures;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;
import org.quorate.status.ResourceLine;
import org.quorate.status.ResourceLine.Health;
import org.quorate.status.ResourceLine.Place;

/** The metrics that ha_cluster_exporter has too, with its names and labels. */
record ExporterMetrics(Exposition out, ClusterStatus status, Configuration configuration) {

    private static final String PACEMAKER = "ha_cluster_pacemaker_";
    private static final String COROSYNC = "ha_cluster_corosync_";

    void write() {
        nodes();
        resources();
        failures();
        constraints();
        out.gauge(PACEMAKER + "stonith_enabled", "Whether fencing is enabled")
                .sample(bit(OptionCatalog.isOn(configuration, "fencing-enabled")));
        out.gauge(PACEMAKER + "maintenance_mode_enabled", "Whether the cluster is in maintenance")
                .sample(bit(status.remarks().isInMaintenance()));
        var quorum = status.quorum();
        out.gauge(COROSYNC + "quorate", "Whether this node has quorum").sample(bit(quorum.isQuorate()));
        out.gauge(COROSYNC + "quorum_votes", "The votes of the cluster");
        out.sample(quorum.voters().size(), "type", "expected_votes");
        out.sample(quorum.voters().size(), "type", "highest_expected");
        out.sample(status.votes(), "type", "total_votes");
        out.sample(quorum.majority(), "type", "quorum");
        out.gauge(COROSYNC + "member_votes", "The vote of each member");
        status.nodes().stream().filter(NodeLine::isUp)
                .forEach(node -> out.sample(1, "node_id", node.name(), "node", node.name(),
                        "local", Boolean.toString(node.contact() == NodeLine.Contact.SELF)));
        rings();
    }

    /** A ring is a link. It is faulty if it fails to any voter. */
    private void rings() {
        var own = new TreeMap<Integer, String>();
        var faulty = new TreeSet<Integer>();
        for (var link : status.touch().links()) {
            own.put(link.number(), link.from().host());
            if (link.hasFailed()) {
                faulty.add(link.number());
            }
        }
        out.gauge(COROSYNC + "ring_errors", "How many links fail to some voter").sample(faulty.size());
        out.gauge(COROSYNC + "rings", "Whether each link works to every voter");
        own.forEach((number, address) -> out.sample(bit(!faulty.contains(number)), "ring_id",
                status.source().cluster(), "node_id", status.source().node(), "number", number.toString(),
                "address", address));
    }

    private void nodes() {
        out.gauge(PACEMAKER + "nodes", "The states of each node");
        for (var node : status.nodes()) {
            boolean isUp = node.isUp() || node.is(Presence.RESTARTING);
            var states = new TreeMap<>(Map.of("online", isUp, "standby", node.isStandby(), "maintenance",
                    node.isInMaintenance(),
                    "standby_onfail",
                    node.isStandby() && !node.attributes().containsKey("standby")
                            && !node.transients().containsKey("standby"),
                    "pending", status.quorum().awaits(node.name()), "unclean",
                    node.is(Presence.LOST) || node.contact() == NodeLine.Contact.SILENT,
                    "shutdown", node.is(Presence.LEAVING), "expected_up",
                    node.isMember() || node.is(Presence.LOST) || isUp,
                    "dc",
                    status.quorum().isQuorate() && status.quorum().dc().orElse("").equals(node.name())));
            states.forEach((state, holds) -> out.sample(bit(holds), "node", node.name(), "type",
                    node.isArbiter() ? "arbiter" : "member", "status", state));
        }
        out.gauge(PACEMAKER + "node_attributes", "The attributes of each node");
        for (var node : status.nodes()) {
            var all = new TreeMap<>(node.attributes());
            all.putAll(node.transients());
            all.forEach((name, value) -> out.sample(1, "node", node.name(), "name", name, "value",
                    Secrets.isSecret(name) ? Secrets.MASK : value));
        }
    }

    /** Without quorum, what other nodes last ran is not reported as active. */
    private void resources() {
        out.gauge(PACEMAKER + "resources", "The states of each resource");
        for (var resource : status.primitives()) {
            var places = resource.running().stream().filter(place -> !place.isLastKnown()).toList();
            if (places.isEmpty()) {
                resource(resource, new Place("", Role.STOPPED, Health.SOUND, Optional.empty(), false));
            }
            places.forEach(place -> resource(resource, place));
        }
    }

    private void resource(ResourceLine resource, Place place) {
        var id = new ResourceId(resource.id());
        var agent = resource.agent().orElse("");
        var labels = new String[]{"node", place.node(), "resource", resource.id(), "role",
                EnumWords.word(place.role()), "managed", Boolean.toString(!resource.isUnmanaged()),
                "agent", agent.startsWith("ocf:") ? "ocf:" + agent.substring("ocf".length()) : agent, "group",
                configuration.groupOf(id).map(group -> group.id().value()).orElse(""),
                "clone", configuration.cloneOf(id).map(clone -> clone.id().value()).orElse("")};
        var states = List.of("active", "orphaned", "blocked", "failed", "failure_ignored");
        var values = List.of(!place.node().isEmpty(), resource.agent().isEmpty(),
                !resource.troubles().blocked().isEmpty() || place.health() == Health.STOP_FAILED,
                place.health() != Health.SOUND, false);
        out.states(states, values, labels);
    }

    /** As in the exporter, for each node where a resource runs or has failed. */
    private void failures() {

        var lines = status.primitives();
        var byResource = new ArrayList<SortedMap<String, Long>>();
        for (var resource : lines) {
            var byNode = new TreeMap<String, Long>();
            resource.nodes().forEach(node -> byNode.put(node, 0L));
            resource.troubles().failures()
                    .forEach(failure -> byNode.merge(failure.node(), failure.count(), Long::sum));
            byResource.add(byNode);
        }
        // promtool lets only an untyped metric end in _count.
        out.family(PACEMAKER + "fail_count", "untyped", "How often each resource has failed on each node");
        for (int i = 0; i < lines.size(); i++) {
            var id = lines.get(i).id();
            byResource.get(i)
                    .forEach((node, count) -> out.infinite(new Score(Math.clamp(count, 0, Failures.INFINITY)),
                            "node", node, "resource", id));
        }
        out.gauge(PACEMAKER + "migration_threshold", "After how many failures each resource leaves a node");
        var attributes = new EffectiveAttributes(configuration, status.source().at());
        for (int i = 0; i < lines.size(); i++) {
            var id = lines.get(i).id();
            int threshold = configuration.primitive(new ResourceId(id))
                    .filter(one -> attributes.meta(one).containsKey("migration-threshold"))
                    .map(one -> attributes.options(one).recovery().migrationThreshold())
                    .orElse(Failures.INFINITY);
            byResource.get(i).keySet().forEach(node -> out.sample(threshold, "node", node, "resource", id));
        }
    }

    private void constraints() {
        out.gauge(PACEMAKER + "location_constraints", "The score of each location that names a node");
        for (var constraint : configuration.constraints()) {
            if (constraint instanceof Constraint.Location location
                    && location.preference() instanceof Constraint.Preference.OfNode(var node, var score)) {
                out.infinite(score, "constraint", location.id().value(), "node", node.value(), "resource",
                        location.resource().value(),
                        "role", location.extras().attribute("role").orElse("").toLowerCase(Locale.ROOT));
            }
        }
    }
}
