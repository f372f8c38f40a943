package org.quorate.policy.status;

import java.util.Set;
import org.quorate.model.Role;
import org.quorate.policy.actions.ResourceActions;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Task;
import org.quorate.policy.faults.FenceMarks;
import org.quorate.state.work.Reason;

/**
 * Applies the findings for a resource on a node. It marks the resource as active, known or failed, and marks
 * nodes for fencing.
 */
record Consequences(Cluster cluster, Set<ScheduledResource> containersToStop) {

    void apply(Findings findings) {
        var resource = findings.resource();
        var node = findings.node();
        if (findings.role().isPresent()) {
            markKnown(resource, node);
        }
        if (findings.isActive() && !node.is(Node.Flag.ONLINE) && !node.is(Node.Flag.MAINTENANCE)
                && resource.is(Flag.MANAGED)) {
            fenceLostNode(resource, node);
        }
        var onFail = node.is(Node.Flag.UNCLEAN) ? OnFail.IGNORE : findings.onFail();
        follow(findings, onFail);
        if (resource.status().isFailed() && resource.is(Flag.REMOTE_CONNECTION)) {
            cluster.node(resource.id()).filter(remote -> remote.is(Node.Flag.UNCLEAN))
                    .ifPresent(remote -> remote.clear(Node.Flag.UNSEEN));
        }
        if (findings.isActive()) {
            RunningOn.add(cluster, resource, node);
            markFailed(resource, onFail);
        } else if (Histories.isNumbered(resource) && !resource.is(Flag.UNIQUE)) {
            resource.historyName(resource.id());
        } else if (!resource.schedule().actions(Task.STOP).isEmpty()) {
            cluster.actions().find(resource.key(Task.STOP), node)
                    .ifPresent(stop -> stop.set(GraphAction.Flag.OPTIONAL));
        }
        keepAtTarget(findings);
    }

    /** A stop on the source of a migration leaves the resource active on the target. */
    private static void keepAtTarget(Findings findings) {
        var source = findings.resource().status().migrationSource();
        var isSource = source.isPresent() && source.get() == findings.node();
        if (isSource && findings.isStopped() && !findings.resource().active().isEmpty()) {
            findings.role(Role.STARTED);
        }
    }

    private static void markKnown(ScheduledResource resource, Node node) {
        for (ScheduledResource outer = resource; outer != null; outer = outer.parent().orElse(null)) {
            outer.status().known(node);
            if (outer.is(Flag.UNIQUE)) {
                break;
            }
        }
    }

    /** The resource may still run on an offline node. */
    private void fenceLostNode(Primitive resource, Node node) {
        if (node.kind() == Node.Kind.GUEST) {
            resource.status().failed(true);
            resource.status().markStopRequired();
        } else if (!cluster.options().isFencingEnabled()) {
            return;
        } else if (node.kind() == Node.Kind.REMOTE
                && node.connection().filter(connection -> !connection.status().isFailed()).isPresent()) {
            // If the connection comes up elsewhere, the fencing is not needed after all.
            node.set(Node.Flag.UNSEEN);
        }
        fence(node, resource, "it may still run there");
    }

    private void fence(Node node, Primitive resource, String why) {
        FenceMarks.fence(cluster, node,
                Reason.of(Reason.Kind.FENCING, "node", node.name(), "resource", resource.id(), "why", why));
    }

    private void follow(Findings findings, OnFail onFail) {
        var resource = findings.resource();
        var node = findings.node();
        if (onFail == OnFail.IGNORE) {
            // Nothing failed, or the failure is ignored. This is the common case, so it builds no reason.
            return;
        }
        var why = Reason.of(Reason.Kind.FAILED, "resource", resource.id(), "node", node.name());
        switch (onFail) {
            case IGNORE -> throw new IllegalStateException("an ignored failure has no consequences");
            case DEMOTE -> {
                resource.status().failed(true);
                ResourceActions.require(cluster, resource, Task.DEMOTE, node, why);
            }
            case FENCE -> fence(node, resource, "it failed there");
            case STANDBY -> {
                node.set(Node.Flag.STANDBY);
                node.set(Node.Flag.STANDBY_BY_FAILURE);
            }
            case BLOCK -> RunningOn.block(resource);
            case BAN -> Weights.ban(resource, node, why);
            case STOP -> resource.placement().nextRole(Role.STOPPED);
            case RESTART -> {
                if (findings.isActive()) {
                    markToStop(resource);
                    ResourceActions.require(cluster, resource, Task.STOP, node, why);
                }
            }
            case RESTART_CONTAINER -> restartContainer(findings, why);
            case RESET_REMOTE -> resetRemote(findings, why);
        }
    }

    private void restartContainer(Findings findings, Reason why) {
        var resource = findings.resource();
        markToStop(resource);
        var container = resource.container().orElse(null);
        if (container != null && OperationHistory.isBundled(resource)) {
            containersToStop.add(container);
        } else if (container != null) {
            ResourceActions.require(cluster, container, Task.STOP, findings.node(), why);
        } else if (findings.isActive()) {
            ResourceActions.require(cluster, resource, Task.STOP, findings.node(), why);
        }
    }

    private void resetRemote(Findings findings, Reason why) {
        var resource = findings.resource();
        markToStop(resource);
        if (cluster.options().isFencingEnabled()) {
            cluster.node(resource.id())
                    .filter(node -> node.kind() == Node.Kind.REMOTE && !node.is(Node.Flag.REMOTE_FENCED))
                    .ifPresent(node -> fence(node, resource, "its connection is lost"));
        }
        if (findings.isActive()) {
            ResourceActions.require(cluster, resource, Task.STOP, findings.node(), why);
        }
        if (new Expiry(cluster, new org.quorate.policy.operation.OperationSettings(cluster))
                .reconnects(resource)) {
            resource.placement().nextRole(Role.STOPPED);
        }
    }

    private static void markToStop(ScheduledResource resource) {
        resource.status().failed(true);
        resource.status().markStopRequired();
    }

    private static void markFailed(ScheduledResource resource, OnFail onFail) {
        switch (onFail) {
            case IGNORE -> {
                // The resource is healthy.
            }
            case DEMOTE, BLOCK -> resource.status().failed(true);
            case RESTART, RESET_REMOTE, RESTART_CONTAINER, BAN, STOP, STANDBY, FENCE -> markToStop(resource);
        }
    }
}
