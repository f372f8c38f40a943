package org.quorate.policy.placement;

import org.quorate.policy.actions.ResourceActions;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Task;
import org.quorate.state.work.Reason;

/**
 * Applies shutdown-lock: the resources of a cleanly shut down node wait for it. Clones and bundles are
 * exempt.
 */
final class ShutdownLocks {

    private ShutdownLocks() {}

    static void apply(Cluster cluster) {
        if (cluster.options().isOn("shutdown-lock")) {
            cluster.resources().forEach(resource -> lock(cluster, resource));
        }
    }

    private static void lock(Cluster cluster, ScheduledResource resource) {
        switch (resource) {
            case Group group -> group.children().forEach(member -> lock(cluster, member));
            case Primitive primitive -> lockPrimitive(cluster, primitive);
            case Clone _,Bundle _ -> {
                // Clones and bundles already run on other nodes.
            }
        }
    }

    private static void lockPrimitive(Cluster cluster, Primitive primitive) {
        if (primitive.is(Flag.FENCE_DEVICE) || primitive.is(Flag.REMOTE_CONNECTION)) {
            return;
        }
        var active = primitive.active();
        if (primitive.status().lock().isPresent()) {
            if (!active.isEmpty()) {
                end(cluster, primitive, primitive.status().lock().get());
            }
        } else if (active.size() == 1 && active.getFirst().is(Node.Flag.SHUTDOWN)
                && !active.getFirst().is(Node.Flag.UNCLEAN)) {
            primitive.status().lockTo(active.getFirst());
        }
        primitive.status().lock().ifPresent(node -> {
            var reason = Reason.of(Reason.Kind.SHUTDOWN_LOCK, "to", node.name());
            cluster.nodes().stream().filter(other -> other != node)
                    .forEach(other -> Bans.on(primitive, other, reason));
        });
    }

    /** An active resource needs no lock. The history that holds the lock is deleted. */
    private static void end(Cluster cluster, Primitive primitive, Node node) {
        primitive.status().lockTo(null);
        ResourceActions.require(cluster, primitive, Task.LRM_DELETE, node,
                Reason.of(Reason.Kind.SHUTDOWN_LOCK, "to", node.name()));
    }
}
