package org.quorate.policy.actions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.quorate.model.Role;
import org.quorate.model.text.TextMap;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Ordering;
import org.quorate.policy.cluster.Ordering.End;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.policy.cluster.Weight;
import org.quorate.policy.faults.FenceMarks;
import org.quorate.state.work.Reason;

/** Probes each resource on each node where its state is unknown, before the resource starts anywhere. */
public final class Probes {

    private static final TextMap EXPECT_STOPPED = TextMap.of(MonitorActions.EXPECTED_EXIT,
            MonitorActions.NOT_RUNNING);
    private static final TextMap EXPECT_PROMOTED = TextMap.of(MonitorActions.EXPECTED_EXIT,
            MonitorActions.RUNNING_PROMOTED);

    private final Cluster cluster;
    private final Map<Clone, List<ScheduledResource>> inOrder = new HashMap<>();

    private final Set<Primitive> probed = new LinkedHashSet<>();

    private Probes(Cluster cluster) {
        this.cluster = cluster;
    }

    public static void add(Cluster cluster) {
        if (!cluster.options().isOn("enable-startup-probes")) {
            return;
        }
        var probes = new Probes(cluster);
        var nodes = cluster.nodes().stream().filter(probes::isProbed).toList();
        // Create all probes of one resource in a row, because later phases often read them together.
        for (var resource : cluster.resources()) {
            nodes.forEach(node -> probes.probe(resource, node));
        }
        probes.orderTheRest();
    }

    private boolean isProbed(Node node) {
        if (!node.is(Node.Flag.ONLINE)) {
            fenceIfConnectionFailed(node);
            return false;
        }
        return !node.is(Node.Flag.UNCLEAN) && !node.is(Node.Flag.NO_DISCOVERY) && !waitsForReprobe(node);
    }

    /** A remote node whose connection failed cannot be probed. */
    private void fenceIfConnectionFailed(Node node) {
        node.connection()
                .filter(connection -> node.kind() == Node.Kind.REMOTE
                        && connection.status().isFailed())
                .ifPresent(
                        connection -> FenceMarks.fence(cluster, node, Reason.of(Reason.Kind.FENCING, "node",
                                node.name(), "resource", connection.id())));
    }

    /** Before Pacemaker 1.1.14, each node reported whether its probes were complete. */
    private static boolean waitsForReprobe(Node node) {
        return node.attribute("probe_complete").map(value -> value.toLowerCase(Locale.ROOT))
                .filter(value -> !value.equals("true") && !value.equals("1")).isPresent();
    }

    private boolean probe(ScheduledResource resource, Node node) {
        if (isNeverOn(resource, node)) {
            return false;
        }
        return switch (resource) {
            case Primitive primitive -> probePrimitive(primitive, node);
            case Group group -> probeAll(group.children(), node);
            case Clone clone -> probeClone(clone, node);
            case Bundle bundle -> {
                bundle.replicas().forEach(replica -> probeReplica(bundle, replica, node));
                yield false;
            }
        };
    }

    /**
     * Fence devices and connections are not probed on remote or guest nodes. Guests are not probed on guest
     * nodes.
     */
    private static boolean isNeverOn(ScheduledResource resource, Node node) {
        return node.isRemoteOrGuest() && (resource.is(ScheduledResource.Flag.FENCE_DEVICE)
                || (node.kind() == Node.Kind.GUEST && isGuest(resource))
                || (resource instanceof Primitive primitive && primitive.remoteNode().isPresent()));
    }

    private static boolean isGuest(ScheduledResource resource) {
        return resource.contained().stream().anyMatch(
                inner -> inner instanceof Primitive primitive && primitive.remoteNode().isPresent());
    }

    private boolean probeAll(List<ScheduledResource> resources, Node node) {
        var any = false;
        for (var resource : resources) {
            any |= probe(resource, node);
        }
        return any;
    }

    private boolean probeClone(Clone clone, Node node) {
        if (clone.is(ScheduledResource.Flag.EXCLUSIVE_DISCOVERY) && !isMarked(clone, node)) {
            clone.allowed().remove(node);
            return false;
        }
        if (clone.is(ScheduledResource.Flag.UNIQUE)) {
            return probeAll(inOrder(clone), node);
        }
        var instances = inOrder(clone);
        return !instances.isEmpty() && probe(representative(instances, node), node);
    }

    /** The anonymous instance to probe: the one that is known on the node, else the one assigned to it. */
    private static ScheduledResource representative(List<ScheduledResource> instances, Node node) {
        ScheduledResource assigned = null;
        for (var instance : instances) {
            if (isKnown(instance, node)) {
                return instance;
            }
            if (assigned == null && isAssignedTo(instance, node)) {
                assigned = instance;
            }
        }
        return assigned == null ? instances.getFirst() : assigned;
    }

    private static boolean isKnown(ScheduledResource instance, Node node) {
        return instance instanceof Primitive
                ? instance.status().isKnownOn(node)
                : instance.primitives().stream().anyMatch(primitive -> primitive.status().isKnownOn(node));
    }

    private static boolean isAssignedTo(ScheduledResource instance, Node node) {
        return instance instanceof Primitive
                ? instance.placement().assignedTo().orElse(null) == node
                : instance.primitives().stream()
                        .anyMatch(primitive -> primitive.placement().assignedTo().orElse(null) == node);
    }

    /** The instances by number. Assignment may have reordered them. */
    private List<ScheduledResource> inOrder(Clone clone) {
        return inOrder.computeIfAbsent(clone, _ -> {
            var sorted = new ArrayList<>(clone.children());
            sorted.sort(ScheduledResource::compareNumbers);
            return sorted;
        });
    }

    private static boolean isMarked(ScheduledResource resource, Node node) {
        return resource.weight(node).map(Weight::discovery)
                .filter(discovery -> discovery == Weight.Discovery.EXCLUSIVE).isPresent();
    }

    private boolean probePrimitive(Primitive resource, Node node) {
        var isInside = resource.container().isPresent() && resource.remoteNode().isEmpty();
        if (isInside || resource.is(ScheduledResource.Flag.REMOVED)
                || resource.is(ScheduledResource.Flag.SURPLUS)
                || resource.status().isKnownOn(node)
                || !isDiscovered(resource, node) || isGuestGone(resource, node)) {
            return false;
        }
        var probe = ResourceActions.offer(cluster, resource, Task.MONITOR, node);
        probe.clear(GraphAction.Flag.OPTIONAL);
        UnfencingActions.order(cluster, resource, probe, Relation.ORDERED);
        expect(resource, probe, node);
        orderBeforeStart(resource, probe);
        return true;
    }

    private static boolean isDiscovered(Primitive resource, Node node) {
        var isExclusive = resource.is(ScheduledResource.Flag.EXCLUSIVE_DISCOVERY)
                || resource.top().is(ScheduledResource.Flag.EXCLUSIVE_DISCOVERY);
        return isExclusive
                ? isMarked(resource, node)
                : resource.weight(node).map(Weight::discovery)
                        .filter(discovery -> discovery == Weight.Discovery.NEVER).isEmpty();
    }

    /**
     * A stopped or stopping guest is not probed. The resource's start waits for the guest's probe or stop.
     */
    private boolean isGuestGone(Primitive resource, Node node) {
        var guest = node.kind() == Node.Kind.GUEST
                ? node.connection().flatMap(ScheduledResource::container).orElse(null)
                : null;
        if (guest == null) {
            return false;
        }
        var start = End.of(resource.top(), Task.START);
        if (guest.status().role() == Role.STOPPED) {
            if (guest.placement().assignedTo().filter(host -> !guest.status().isKnownOn(host)).isPresent()) {
                cluster.orderings().add(Ordering.of(End.of(guest, Task.MONITOR), start, Relation.ORDERED));
            }
            return true;
        }
        if (willStop(guest, node)) {
            cluster.orderings().add(Ordering.of(End.of(guest, Task.STOP), start, Relation.ORDERED));
            return true;
        }
        return false;
    }

    private static boolean willStop(ScheduledResource guest, Node node) {
        return node.is(Node.Flag.REMOTE_NEEDS_RESET) || node.is(Node.Flag.UNCLEAN)
                || guest.status().isFailed()
                || (guest.placement().isNextRoleKnown() && guest.placement().nextRole() == Role.STOPPED)
                || guest.placement().assignedTo().filter(host -> !guest.status().isActiveOn(host))
                        .isPresent();
    }

    private static void expect(Primitive resource, GraphAction probe, Node node) {
        if (!resource.status().isActiveOn(node)) {
            probe.setMeta(EXPECT_STOPPED);
        } else if (resource.status().role() == Role.PROMOTED) {
            probe.setMeta(EXPECT_PROMOTED);
        }
    }

    /** An unrunnable probe blocks the start of an inactive resource. It does not stop an active one. */
    private void orderBeforeStart(Primitive resource, GraphAction probe) {
        probed.add(resource);
        var started = started(resource);
        if (!probe.is(GraphAction.Flag.RUNNABLE) && isInactive(started)) {
            cluster.orderings().add(Ordering.of(End.of(probe), End.of(started, Task.START), Relation.ORDERED,
                    Relation.UNRUNNABLE_FIRST_BLOCKS));
        }
    }

    private static ScheduledResource started(Primitive resource) {
        return resource.top() instanceof Clone clone ? clone : resource;
    }

    /** Adds one ordering for all probes of a resource, instead of one per node. */
    private void orderTheRest() {
        probed.forEach(resource -> {
            var started = started(resource);
            var probes = End.of(resource, Task.MONITOR);
            cluster.orderings().add(Ordering.of(probes, End.of(started, Task.START), Relation.ORDERED));
            cluster.orderings().add(Ordering.of(probes, End.of(started, Task.RELOAD), Relation.ORDERED));
        });
    }

    private static boolean isInactive(ScheduledResource resource) {
        return resource.active().isEmpty()
                && resource.primitives().stream().allMatch(one -> one.active().isEmpty());
    }

    private void probeReplica(Bundle bundle, Bundle.Replica replica, Node node) {
        if (replica.address() != null) {
            probe(replica.address(), node);
        }
        if (replica.inner() != null && replica.node() == node) {
            probe(replica.inner(), node);
        }
        if (probe(replica.container(), node) && bundle.replicasPerHost() == 1) {
            orderBeforeOthers(bundle, replica);
        }
        if (replica.connection() != null && probe(replica.connection(), node)) {
            cluster.actions().find(replica.connection().key(Task.MONITOR), node)
                    .ifPresent(probe -> cluster.orderings().add(
                            Ordering.of(End.of(replica.container(), Task.START), End.of(probe),
                                    Relation.NESTED_REMOTE_PROBE)));
        }
    }

    /** With one replica per host, no other container starts on a node before this one is probed there. */
    private void orderBeforeOthers(Bundle bundle, Bundle.Replica probed) {
        for (var other : bundle.replicas()) {
            if (other.index() != probed.index()) {
                cluster.orderings().add(Ordering.of(End.of(probed.container(), Task.MONITOR),
                        End.of(other.container(), Task.START), Relation.ORDERED, Relation.IF_ON_SAME_NODE));
            }
        }
    }
}
