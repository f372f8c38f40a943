package org.quorate.pacemaker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.DataPosition;
import org.quorate.model.ResourceId;
import org.quorate.state.Attributes;
import org.quorate.state.Command;
import org.quorate.state.Failures;
import org.quorate.state.NodeStatus;

/**
 * The transient attributes of a node as Pacemaker shows them. Quorate stores failures separately, and adds
 * them here as {@code fail-count-RESOURCE#OPERATION_INTERVAL}.
 */
final class NodeValues {

    static final String FAIL_COUNT = "fail-count-";

    private static final String LAST_FAILURE = "last-failure-";

    private NodeValues() {}

    /** All attributes except private ones. A node that is not a member has none. */
    static SortedMap<String, String> of(LocalCluster cluster, NodeName node) {
        var values = new TreeMap<String, String>();
        if (!cluster.isMember(node)) {
            return values;
        }
        values.putAll(Attributes.newest(stored(cluster, node)));
        cluster.state().resources().forEach((resource, status) -> status.on(node).failures()
                .forEach((key, failures) -> {
                    values.put(FAIL_COUNT + resource + "#" + key, count(failures));
                    values.put(LAST_FAILURE + resource + "#" + key,
                            Long.toString(failures.at().getEpochSecond()));
                }));
        if (status(cluster, node).filter(known -> known.presence() == NodeStatus.Presence.LEAVING)
                .isPresent()) {
            values.put("shutdown", "1");
        }
        return values;
    }

    static String count(Failures failures) {
        return failures.count() >= Failures.INFINITY ? "INFINITY" : Integer.toString(failures.count());
    }

    private static Optional<NodeStatus> status(LocalCluster cluster, NodeName node) {
        return Optional.ofNullable(cluster.state().nodes().get(node));
    }

    static SortedMap<String, String> stored(LocalCluster cluster, NodeName node) {
        return status(cluster, node).filter(NodeStatus::isMember).map(NodeStatus::attributes)
                .orElse(new TreeMap<>());
    }

    /** The newest value of a public or private attribute. An absent node keeps its data positions. */
    static Optional<String> find(LocalCluster cluster, NodeName node, String name) {
        if (!cluster.isMember(node) && name.startsWith(DataPosition.ATTRIBUTE)) {
            return status(cluster, node).flatMap(known -> Attributes.value(known.attributes(), name));
        }
        return Attributes.value(stored(cluster, node), name)
                .or(() -> Optional.ofNullable(of(cluster, node).get(name)));
    }

    /** Deleting a fail count cleans up the failures. */
    static ToolStep delete(LocalCluster cluster, NodeName node, String name) {
        var counted = name.startsWith(FAIL_COUNT) ? name.substring(FAIL_COUNT.length()) : "";
        var resource = counted.contains("#") ? counted.substring(0, counted.indexOf('#')) : counted;
        if (ResourceId.isValid(resource)) {
            return forget(Command.What.CLEANUP, List.of(new ResourceId(resource)), List.of(node), cluster,
                    ToolStep.Says.NOTHING);
        }
        return new ToolStep.Attributes(node,
                new TreeMap<>(Map.of(Attributes.nameIn(stored(cluster, node), name), "")), Duration.ZERO,
                ToolStep.Says.NOTHING);
    }

    static ToolStep forget(Command.What what, List<ResourceId> resources, List<NodeName> nodes,
            LocalCluster cluster, ToolStep.Says then) {
        return new ToolStep.Submits(
                key -> new Command.Forget(key, what, resources, nodes, cluster.now()), then);
    }
}
