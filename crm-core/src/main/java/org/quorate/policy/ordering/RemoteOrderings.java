package org.quorate.policy.ordering;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Role;
import org.quorate.policy.cluster.ActiveNode;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Ordering;
import org.quorate.policy.cluster.Ordering.End;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.policy.faults.FenceMarks;
import org.quorate.policy.operation.OperationSettings;
import org.quorate.state.work.Reason;

/**
 * Orders actions on a remote or guest node after the start of its connection and before its stop. If that is
 * impossible, the node is marked for fencing.
 */
public final class RemoteOrderings {

    /** The state of a connection. */
    private enum Connection {
        /** The connection is down. Its start will show whether it works. */
        UNKNOWN,
        /** The connection is usable. */
        ALIVE,
        /** The connection is unusable until it has started on another node. */
        RESTING,
        /** The connection is down and will not recover. */
        FAILED,
        /** The connection stops cleanly. */
        STOPPED
    }

    private final Cluster cluster;
    private final OperationSettings settings;

    private RemoteOrderings(Cluster cluster) {
        this.cluster = cluster;
        settings = new OperationSettings(cluster);
    }

    public static void add(Cluster cluster) {
        if (cluster.nodes().stream().anyMatch(Node::isRemoteOrGuest)) {
            var orderings = new RemoteOrderings(cluster);
            List.copyOf(cluster.actions().all()).forEach(orderings::add);
        }
    }

    private void add(GraphAction action) {
        var resource = action.resource().orElse(null);
        if (resource == null) {
            return;
        }
        if (action.task().equals(Task.CLEAR_FAILCOUNT) && isConnection(resource)) {
            order(End.of(action), End.of(resource, Task.START), Relation.ORDERED);
            return;
        }
        var node = action.node().orElse(null);
        if (node == null || !node.isRemoteOrGuest() || action.is(GraphAction.Flag.PSEUDO)
                || node.connection().isEmpty()) {
            return;
        }
        var connection = node.connection().get();
        if (action.task().equals(Task.START)) {
            keepUntilConnected(resource, node, connection);
        }
        if (connection.container().isPresent()) {
            addToGuest(action, node, connection, connection.container().get());
        } else {
            addToRemote(action, node, connection);
        }
    }

    private static boolean isConnection(ScheduledResource resource) {
        return resource instanceof Primitive primitive && primitive.remoteNode().isPresent();
    }

    /** A resource that moves to a remote node stops on its old node only after the connection has started. */
    private void keepUntilConnected(ScheduledResource resource, Node node, ScheduledResource connection) {
        for (var other : List.copyOf(resource.schedule().actions())) {
            if (other.task().equals(Task.STOP) && !other.isOn(node)) {
                order(End.of(connection, Task.START), End.of(other), Relation.ORDERED);
            }
        }
    }

    private void addToGuest(GraphAction action, Node node, ScheduledResource connection,
            ScheduledResource machine) {
        var hasFailed = machine.status().isFailed();
        if (hasFailed) {
            fence(node, machine);
        }
        switch (action.task()) {
            case Task.START, Task.PROMOTE -> {
                afterStart(machine, action, Relation.FIRST_IMPLIES_THEN);
                afterStart(connection, action);
            }
            case Task.STOP, Task.DEMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM -> {
                if (!hasFailed) {
                    beforeStop(action, connection);
                }
            }
            default -> {
                if (action.intervalMs() > 0) {
                    afterStart(connection, action, Relation.FIRST_IMPLIES_THEN);
                } else {
                    afterStart(connection, action);
                }
            }
        }
    }

    private void addToRemote(GraphAction action, Node node, ScheduledResource connection) {
        var state = state(node, connection);
        switch (action.task()) {
            case Task.START, Task.PROMOTE -> {
                if (state == Connection.FAILED) {
                    afterStart(connection, action, Relation.FIRST_IMPLIES_THEN);
                } else {
                    afterStart(connection, action);
                }
            }
            case Task.STOP, Task.MIGRATE_TO, Task.MIGRATE_FROM -> addStop(action, node, connection, state);
            case Task.DEMOTE -> {
                if (state == Connection.RESTING || state == Connection.UNKNOWN) {
                    afterStart(connection, action);
                }
            }
            default -> addOther(action, node, connection, state);
        }
    }

    private void addStop(GraphAction stop, Node node, ScheduledResource connection, Connection state) {
        if (state == Connection.FAILED) {
            fence(node, connection);
        } else if (state == Connection.ALIVE || connection.placement().nextRole() == Role.STOPPED) {
            beforeStop(stop, connection, Relation.THEN_IMPLIES_FIRST);
        } else {
            afterStart(connection, stop);
        }
    }

    private void addOther(GraphAction action, Node node, ScheduledResource connection, Connection state) {
        if (action.intervalMs() > 0) {
            afterStart(connection, action, Relation.FIRST_IMPLIES_THEN);
            return;
        }
        if (action.task().equals(Task.MONITOR) && state == Connection.FAILED) {
            fence(node, connection);
        }
        if (state == Connection.STOPPED && !connection.active().isEmpty()) {
            beforeStop(action, connection, Relation.UNRUNNABLE_FIRST_BLOCKS);
        } else {
            afterStart(connection, action);
        }
    }

    private Connection state(Node node, ScheduledResource connection) {
        var host = Optional.ofNullable(ActiveNode.of(connection).node());
        if (connection.placement().nextRole() == Role.STOPPED
                || connection.placement().assignedTo().isEmpty()) {
            return ending(node, connection, host);
        }
        if (host.isEmpty()) {
            return Connection.UNKNOWN;
        }
        if (host.get().is(Node.Flag.UNCLEAN) || !host.get().is(Node.Flag.ONLINE)) {
            return Connection.RESTING;
        }
        var isMigrating = connection.active().size() > 1 && connection.status().migrationSource().isPresent()
                && connection.status().migrationTarget().isPresent();
        return isMigrating ? Connection.RESTING : Connection.ALIVE;
    }

    private Connection ending(Node node, ScheduledResource connection, Optional<Node> host) {
        if (host.filter(on -> on.is(Node.Flag.UNCLEAN)).isPresent()) {
            return Connection.FAILED;
        }
        if (!connection.status().isFailed()) {
            return Connection.STOPPED;
        }
        var isRetriedLater = connection.placement().nextRole() == Role.STOPPED
                && reconnects(connection)
                && node.is(Node.Flag.REMOTE_FENCED) && !node.is(Node.Flag.SHUTDOWN);
        return isRetriedLater ? Connection.UNKNOWN : Connection.FAILED;
    }

    private boolean reconnects(ScheduledResource connection) {
        return connection instanceof Primitive primitive && settings.parameters(primitive, null)
                .containsKey("reconnect_interval");
    }

    private void fence(Node node, ScheduledResource cause) {
        FenceMarks.fence(cluster, node,
                Reason.of(Reason.Kind.FENCING, "node", node.name(), "resource", cause.id()));
    }

    /**
     * An unrunnable start blocks every action on the node except a cancel. A monitor ends with its
     * connection.
     */
    private void afterStart(ScheduledResource first, GraphAction then, Relation... more) {
        var blocks = !then.task().equals(Task.CANCEL);
        order(End.of(first, Task.START), End.of(then),
                with(blocks ? Relation.UNRUNNABLE_FIRST_BLOCKS : Relation.ORDERED, more));
    }

    private void beforeStop(GraphAction first, ScheduledResource then, Relation... more) {
        order(End.of(first), End.of(then, Task.STOP), with(Relation.ORDERED, more));
    }

    private static Relation[] with(Relation one, Relation... more) {
        var all = Arrays.copyOf(more, more.length + 1);
        all[more.length] = one;
        return all;
    }

    private void order(End first, End then, Relation... relations) {
        cluster.orderings().add(Ordering.of(first, then, relations));
    }
}
