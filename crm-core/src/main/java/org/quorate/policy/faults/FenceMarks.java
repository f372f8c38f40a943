package org.quorate.policy.faults;

import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Options.NoQuorum;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.state.work.Reason;

/** Marks nodes for fencing, and checks whether they can be fenced. */
public final class FenceMarks {

    private FenceMarks() {}

    /**
     * Marks a node. A guest node is fenced by recovering its container, so the container is marked instead.
     */
    public static void fence(Cluster cluster, Node node, Reason why) {
        switch (node.kind()) {
            case GUEST -> fenceGuest(node);
            case REMOTE -> fenceRemote(cluster, node, why);
            case CLUSTER -> {
                if (!node.is(Node.Flag.UNCLEAN)) {
                    node.set(Node.Flag.UNCLEAN);
                    FenceActions.of(cluster, node).explain(why);
                }
            }
        }
    }

    private static void fenceGuest(Node node) {
        node.connection().flatMap(ScheduledResource::container)
                .filter(machine -> !machine.status().isFailed() && machine.is(Flag.MANAGED))
                .ifPresent(machine -> {
                    node.set(Node.Flag.REMOTE_NEEDS_RESET);
                    machine.status().failed(true);
                    machine.status().markStopRequired();
                });
    }

    private static void fenceRemote(Cluster cluster, Node node, Reason why) {
        var connection = node.connection().orElse(null);
        if (connection != null && wasGuest(connection)) {
            connection.status().failed(true);
            connection.status().markStopRequired();
            return;
        }
        if (connection == null || connection.is(Flag.MANAGED)) {
            node.set(Node.Flag.REMOTE_NEEDS_RESET);
        }
        node.set(Node.Flag.UNCLEAN);
        FenceActions.of(cluster, node).explain(why);
    }

    /** Whether this was the connection to a removed container. Its guest node is gone with the container. */
    private static boolean wasGuest(ScheduledResource connection) {
        return connection.is(Flag.REMOVED) && connection.is(Flag.REMOVED_GUEST)
                && connection.container().isEmpty();
    }

    /** Whether there is a way to fence the node now. */
    public static boolean canFence(Cluster cluster, Node node) {
        if (node.kind() == Node.Kind.GUEST) {
            return canStopGuest(cluster, node);
        }
        if (!cluster.options().isFencingEnabled() || !hasDevices(cluster)) {
            return false;
        }
        return cluster.hasQuorum() || cluster.noQuorum() == NoQuorum.IGNORE
                || (node.kind() == Node.Kind.REMOTE && cluster.options().isOn("fence-remote-without-quorum"))
                || node.is(Node.Flag.ONLINE);
    }

    /** A guest can be stopped if each of its hosts is online or can be fenced. */
    private static boolean canStopGuest(Cluster cluster, Node node) {
        return node.connection().flatMap(ScheduledResource::container).map(ScheduledResource::active).stream()
                .flatMap(
                        hosts -> hosts.stream())
                .allMatch(host -> host.is(Node.Flag.ONLINE) || canFence(cluster, host));
    }

    /** Whether anything can fence at all: a device, or a watchdog on each node. */
    public static boolean hasDevices(Cluster cluster) {
        return cluster.options().isOn("have-watchdog")
                || cluster.anyPrimitive(FenceMarks::isDevice);
    }

    private static boolean isDevice(Primitive primitive) {
        return primitive.is(Flag.FENCE_DEVICE);
    }

    /** False only for a guest node whose host is offline and cannot be fenced. */
    public static boolean isReachableGuestOrOther(Cluster cluster, Node node) {
        return node.kind() != Node.Kind.GUEST || canFence(cluster, node);
    }
}
