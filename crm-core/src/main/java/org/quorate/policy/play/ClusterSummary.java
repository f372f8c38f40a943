package org.quorate.policy.play;

import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/**
 * The nodes and roles of all resources, and the states of the nodes.
 *
 * @param resources the role by resource and node. Anonymous clone instances have the primitive's name.
 *     Replica N of bundle B is {@code B#N}, on its host. Stopped resources are left out
 * @param failed the names of the primitives with a failure that is not yet recovered
 */
public record ClusterSummary(SortedMap<String, SortedMap<String, Shown>> resources,
        SortedMap<String, NodeState> nodes, SortedSet<String> failed) {

    /** The role of a resource, or its pending operation. */
    public enum Shown {

        STARTED, UNPROMOTED, PROMOTED, STARTING, STOPPING, MIGRATING, PROMOTING, DEMOTING;

        /** In Pacemaker's spelling, such as {@code Started}. */
        public String word() {
            return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
        }
    }

    /** The state of a node. */
    public enum NodeState {
        ONLINE, OFFLINE, STANDBY, MAINTENANCE, PENDING, UNCLEAN_ONLINE, UNCLEAN_OFFLINE
    }

    /** The situation after all pending operations have finished. */
    public static ClusterSummary settled(Cluster cluster) {
        cluster.primitives().forEach(primitive -> primitive.status().pendingTask(""));
        return of(cluster);
    }

    /** Summarizes a working set whose status has been read. */
    public static ClusterSummary of(Cluster cluster) {
        var resources = new TreeMap<String, SortedMap<String, Shown>>();
        cluster.resources().forEach(resource -> add(resource, resources));
        var nodes = new TreeMap<String, NodeState>();
        cluster.nodes().stream().filter(ClusterSummary::isThere)
                .forEach(node -> nodes.put(node.name(), state(node)));
        var failed = new TreeSet<String>();
        cluster.primitives().stream()
                .filter(primitive -> primitive.status().isFailed()
                        && !isConnectionToGuest(primitive))
                .forEach(primitive -> failed.add(name(primitive)));
        return new ClusterSummary(resources, nodes, failed);
    }

    /** The names of all resources, running or not, in the form of {@link #resources}. */
    public static SortedSet<String> names(Cluster cluster) {
        var names = new TreeSet<String>();
        cluster.resources().forEach(resource -> addNames(resource, names));
        return names;
    }

    private static void addNames(ScheduledResource resource, SortedSet<String> names) {
        switch (resource) {
            case Primitive primitive -> {
                if (!isConnectionToGuest(primitive)) {
                    names.add(name(primitive));
                }
            }
            case Bundle bundle -> bundle.replicas()
                    .forEach(replica -> names.add(bundle.id() + "#" + replica.index()));
            default -> resource.children().forEach(child -> addNames(child, names));
        }
    }

    private static void add(ScheduledResource resource, SortedMap<String, SortedMap<String, Shown>> result) {
        switch (resource) {
            case Primitive primitive -> {
                if (!isConnectionToGuest(primitive)) {
                    activeNodes(primitive)
                            .forEach(node -> put(result, name(primitive), node, role(primitive)));
                }
            }
            case Bundle bundle -> bundle.replicas().forEach(replica -> addReplica(bundle, replica, result));
            default -> resource.children().forEach(child -> add(child, result));
        }
    }

    /** The connection to a guest is implicit. It starts and stops with the guest. */
    private static boolean isConnectionToGuest(Primitive primitive) {
        return primitive.is(ScheduledResource.Flag.REMOTE_CONNECTION) && primitive.container().isPresent();
    }

    /**
     * The nodes to show. A managed instance on a cleanly offline node is left out. So is a resource that is
     * listed as active but has the role Stopped.
     */
    private static List<Node> activeNodes(Primitive primitive) {
        if (primitive.status().role() == Role.STOPPED && primitive.status().pendingTask().isEmpty()) {
            return List.of();
        }
        return primitive.active().stream().filter(node -> !isInClone(primitive) || node.is(Node.Flag.ONLINE)
                || node.is(Node.Flag.UNCLEAN) || !primitive.is(ScheduledResource.Flag.MANAGED)).toList();
    }

    private static boolean isInClone(ScheduledResource resource) {
        return resource instanceof Clone || resource.parent().filter(ClusterSummary::isInClone).isPresent();
    }

    private static void addReplica(Bundle bundle, Bundle.Replica replica,
            SortedMap<String, SortedMap<String, Shown>> result) {
        var inner = replica.inner();
        if (inner instanceof Primitive primitive && primitive.active().isEmpty()) {
            return;
        }
        var role = inner instanceof Primitive primitive ? role(primitive) : Shown.STARTED;
        replica.container().active()
                .forEach(host -> put(result, bundle.id() + "#" + replica.index(), host, role));
    }

    private static void put(SortedMap<String, SortedMap<String, Shown>> result, String name, Node node,
            Shown role) {
        result.computeIfAbsent(name, _ -> new TreeMap<>()).merge(node.name(), role,
                (one, other) -> one.compareTo(other) >= 0 ? one : other);
    }

    /** The name to show. An anonymous clone instance has the name of its primitive. */
    static String name(Primitive primitive) {
        if (primitive.is(ScheduledResource.Flag.UNIQUE)) {
            return primitive.id();
        }
        var id = primitive.id();
        var colon = id.lastIndexOf(':');
        return colon < 0 || primitive.parent().isEmpty() ? id : id.substring(0, colon);
    }

    private static Shown role(Primitive primitive) {
        var running = isInPromotable(primitive) ? Shown.UNPROMOTED : Shown.STARTED;
        return switch (primitive.status().pendingTask()) {
            case Task.START -> Shown.STARTING;
            case Task.STOP -> Shown.STOPPING;
            case Task.MIGRATE_TO, Task.MIGRATE_FROM -> Shown.MIGRATING;
            case Task.PROMOTE -> Shown.PROMOTING;
            case Task.DEMOTE -> Shown.DEMOTING;
            default -> primitive.status().role() == Role.PROMOTED ? Shown.PROMOTED : running;
        };
    }

    private static boolean isInPromotable(ScheduledResource resource) {
        return resource.parent()
                .map(parent -> parent.is(ScheduledResource.Flag.PROMOTABLE) || isInPromotable(parent))
                .orElse(false);
    }

    /** A guest node is shown only while its container runs. */
    private static boolean isThere(Node node) {
        return node.kind() != Node.Kind.GUEST || node.is(Node.Flag.ONLINE) || node.is(Node.Flag.UNCLEAN);
    }

    private static NodeState state(Node node) {
        var online = node.is(Node.Flag.ONLINE);
        if (node.is(Node.Flag.UNCLEAN)) {
            if (!online) {
                return NodeState.UNCLEAN_OFFLINE;
            }
            return node.is(Node.Flag.PENDING) ? NodeState.PENDING : NodeState.UNCLEAN_ONLINE;
        }
        if (node.is(Node.Flag.PENDING)) {
            return NodeState.PENDING;
        }
        if (node.is(Node.Flag.STANDBY) || node.is(Node.Flag.STANDBY_BY_FAILURE)) {
            return online ? NodeState.STANDBY : NodeState.OFFLINE;
        }
        if (node.is(Node.Flag.MAINTENANCE)) {
            return online ? NodeState.MAINTENANCE : NodeState.OFFLINE;
        }
        return online ? NodeState.ONLINE : NodeState.OFFLINE;
    }
}
