package org.quorate.policy.status;

import org.quorate.cib.Element;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Node.Flag;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.input.NvSets;

/**
 * Determines the state of remote and guest nodes, once it is known where their connections and containers
 * run.
 */
final class RemoteStates {

    private final Cluster cluster;
    private final NodeAttributes attributes;

    RemoteStates(Cluster cluster) {
        this.cluster = cluster;
        attributes = new NodeAttributes(new NvSets(cluster.cib(), cluster.now()));
    }

    void read(Node node, Element state) {
        determine(node);
        var connection = node.connection().orElse(null);
        if (connection == null) {
            return;
        }
        if (!node.is(Flag.REMOTE_NEEDS_RESET)) {
            node.clear(Flag.UNCLEAN);
            node.clear(Flag.UNSEEN);
        }
        attributes.addTransient(node, state);
        if (NodeAttributes.isShutdownRequested(node)) {
            node.set(Flag.SHUTDOWN);
        }
        if (!connection.is(ScheduledResource.Flag.MANAGED)) {
            node.set(Flag.MAINTENANCE);
        }
        var isHidden = node.attribute("resource-discovery-enabled")
                .filter(value -> !org.quorate.rules.BooleanWords.isTrue(value)).isPresent();
        if (isHidden && (node.kind() == Node.Kind.GUEST || cluster.options().isFencingEnabled())) {
            node.set(Flag.NO_DISCOVERY);
        }
    }

    /** Sets the node online or offline, from the state of its connection and container. */
    void determine(Node node) {
        var connection = node.connection().orElse(null);
        if (connection == null) {
            node.clear(Flag.ONLINE);
            return;
        }
        var isUp = isStarted(connection);
        if (isUp) {
            node.set(Flag.ONLINE);
            if (connection.placement().isNextRoleKnown()
                    && connection.placement().nextRole() == Role.STOPPED) {
                node.set(Flag.SHUTDOWN);
            }
        }
        var machine = connection.container().orElse(null);
        var host = machine != null && machine.active().size() == 1 ? machine.active().getFirst() : null;
        if (machine != null && machine.status().isFailed()) {
            node.clear(Flag.ONLINE);
            node.set(Flag.REMOTE_NEEDS_RESET);
        } else if (connection.status().isFailed()) {
            node.clear(Flag.ONLINE);
        } else if (isStopped(connection) || (machine != null && isStopped(machine))) {
            node.clear(Flag.ONLINE);
            node.clear(Flag.REMOTE_NEEDS_RESET);
        } else if (host != null && !host.is(Flag.ONLINE) && host.is(Flag.UNCLEAN)) {
            node.clear(Flag.ONLINE);
            node.set(Flag.REMOTE_NEEDS_RESET);
        }
    }

    static boolean isStarted(ScheduledResource resource) {
        return resource.status().isRoleKnown() && resource.status().role() == Role.STARTED;
    }

    private static boolean isStopped(ScheduledResource resource) {
        return resource.status().role() == Role.STOPPED;
    }
}
