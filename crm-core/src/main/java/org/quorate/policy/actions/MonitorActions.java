package org.quorate.policy.actions;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.OperationSpec;
import org.quorate.policy.cluster.Ordering;
import org.quorate.policy.cluster.Ordering.End;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.state.work.Reason;

/**
 * Schedules the recurring operations of a primitive. Those for its next role run on its next node. Those for
 * the role {@code Stopped} run on all other nodes. Active ones for another role are cancelled.
 */
final class MonitorActions {

    static final String EXPECTED_EXIT = "op_target_rc";
    static final String NOT_RUNNING = "7";
    static final String RUNNING_PROMOTED = "8";
    /** These tasks never recur, even if they are configured with an interval. */
    private static final Set<String> CHANGES = Set.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE,
            Task.RELOAD, Task.MIGRATE_TO, Task.MIGRATE_FROM);

    private final Cluster cluster;
    private final Primitive resource;
    private final @Nullable Node next;

    private MonitorActions(Cluster cluster, Primitive resource) {
        this.cluster = cluster;
        this.resource = resource;
        this.next = resource.placement().assignedTo().orElse(null);
    }

    static void add(Cluster cluster, Primitive resource) {
        if (!resource.is(ScheduledResource.Flag.BLOCKED)
                && !resource.is(ScheduledResource.Flag.MAINTENANCE)) {
            new MonitorActions(cluster, resource).add();
        }
    }

    private void add() {
        var wanted = resource.operations().stream().filter(this::isWanted).toList();
        if (next != null && isMonitored(next)) {
            // Needed even without monitors: a resource that stops on the way to its role starts again.
            var start = ResourceActions.offer(cluster, resource, Task.START, next);
            wanted.stream().filter(operation -> !isForStopped(operation))
                    .forEach(operation -> monitorActive(operation, start, next));
        }
        if (resource.is(ScheduledResource.Flag.UNIQUE) || !(resource.top() instanceof Clone)) {
            wanted.stream().filter(MonitorActions::isForStopped).forEach(this::monitorStopped);
        }
    }

    /** Whether the operation is enabled, can recur, and is the only one with its name and interval. */
    private boolean isWanted(OperationSpec operation) {
        return operation.intervalMs() > 0 && operation.isEnabled() && !CHANGES.contains(operation.name())
                && resource.operations().stream().filter(other -> other.name().equals(operation.name())
                        && other.intervalMs() == operation.intervalMs()).count() == 1;
    }

    private boolean isMonitored(Node node) {
        return !node.is(Node.Flag.MAINTENANCE)
                && (resource.placement().nextRole() != Role.STOPPED
                        || !resource.is(ScheduledResource.Flag.MANAGED));
    }

    private static boolean isForStopped(OperationSpec operation) {
        return role(operation).filter(role -> role == Role.STOPPED).isPresent();
    }

    private static Optional<Role> role(OperationSpec operation) {
        return operation.role().isEmpty()
                ? Optional.empty()
                : Role.parse(operation.role().toLowerCase(Locale.ROOT));
    }

    private void monitorActive(OperationSpec operation, GraphAction start, Node node) {
        var runs = start.is(GraphAction.Flag.OPTIONAL) && runs(operation, node)
                .filter(monitor -> !monitor.is(GraphAction.Flag.RESCHEDULE)).isPresent();
        if (!isForNextRole(operation)) {
            if (runs) {
                cancel(operation, node);
            }
            return;
        }
        var monitor = ResourceActions.recurring(cluster, resource, operation.name(), operation.intervalMs(),
                node);
        if (!runs) {
            monitor.require(Reason.of(Reason.Kind.WATCH, "resource", resource.id()));
        }
        if (!start.is(GraphAction.Flag.RUNNABLE) || !isReady(node)) {
            monitor.clear(GraphAction.Flag.RUNNABLE);
        }
        if (resource.placement().nextRole() == Role.PROMOTED) {
            monitor.setMeta(EXPECTED_EXIT, RUNNING_PROMOTED);
        }
        if (resource.is(ScheduledResource.Flag.MANAGED)) {
            orderBehindRoleChanges(monitor);
        }
    }

    private boolean isForNextRole(OperationSpec operation) {
        return role(operation).map(role -> role == resource.placement().nextRole())
                .orElse(resource.placement().nextRole() != Role.PROMOTED);
    }

    private Optional<GraphAction> runs(OperationSpec operation, Node node) {
        return cluster.actions().find(
                GraphAction.key(resource.id(), operation.name(), operation.intervalMs()), node);
    }

    private static boolean isReady(Node node) {
        return node.is(Node.Flag.ONLINE) && !node.is(Node.Flag.UNCLEAN);
    }

    private void orderBehindRoleChanges(GraphAction monitor) {
        order(End.of(resource, Task.START), End.of(monitor), Relation.FIRST_IMPLIES_THEN,
                Relation.UNRUNNABLE_FIRST_BLOCKS);
        order(End.of(resource, Task.RELOAD), End.of(monitor), Relation.FIRST_IMPLIES_THEN,
                Relation.UNRUNNABLE_FIRST_BLOCKS);
        if (resource.placement().nextRole() == Role.PROMOTED) {
            order(End.of(resource, Task.PROMOTE), End.of(monitor), Relation.ORDERED,
                    Relation.UNRUNNABLE_FIRST_BLOCKS);
        } else if (resource.status().role() == Role.PROMOTED) {
            order(End.of(resource, Task.DEMOTE), End.of(monitor), Relation.ORDERED,
                    Relation.UNRUNNABLE_FIRST_BLOCKS);
        }
    }

    /** Cancels a monitor for a role that the resource will not have. */
    private void cancel(OperationSpec operation, Node node) {
        var cancel = CleanUps.cancel(cluster, resource,
                new CleanUps.Recurring(operation.name(), operation.intervalMs()), node,
                Reason.of(Reason.Kind.ROLE, "resource", resource.id()));
        var after = switch (resource.status().role()) {
            case STARTED, UNPROMOTED -> switch (resource.placement().nextRole()) {
                case PROMOTED -> Task.PROMOTE;
                case STOPPED -> Task.STOP;
                case STARTED, UNPROMOTED -> "";
            };
            case PROMOTED -> Task.DEMOTE;
            case STOPPED -> "";
        };
        if (!after.isEmpty()) {
            order(End.of(cancel), End.of(resource, after), Relation.UNRUNNABLE_FIRST_BLOCKS);
        }
    }

    /**
     * Monitors the role Stopped on all nodes but the assigned one. Anonymous clones are exempt, because their
     * instances cannot be told apart.
     */
    private void monitorStopped(OperationSpec operation) {
        for (var node : cluster.nodes()) {
            if (node == next) {
                runs(operation, node).ifPresent(monitor -> cancelStopped(operation, node));
            } else {
                monitorStopped(operation, node);
            }
        }
    }

    private void cancelStopped(OperationSpec operation, Node node) {
        var cancel = CleanUps.cancel(cluster, resource,
                new CleanUps.Recurring(operation.name(), operation.intervalMs()), node,
                Reason.of(Reason.Kind.ROLE, "resource", resource.id()));
        if (resource.placement().nextRole() == Role.STARTED
                || resource.placement().nextRole() == Role.UNPROMOTED) {
            order(End.of(cancel), End.of(resource, Task.START), Relation.UNRUNNABLE_FIRST_BLOCKS);
        }
    }

    private void monitorStopped(OperationSpec operation, Node node) {
        var runs = runs(operation, node).isPresent();
        var monitor = ResourceActions.recurring(cluster, resource, operation.name(), operation.intervalMs(),
                node);
        if (!runs) {
            monitor.require(Reason.of(Reason.Kind.WATCH, "resource", resource.id()));
        }
        monitor.setMeta(EXPECTED_EXIT, NOT_RUNNING);
        if (resource.is(ScheduledResource.Flag.MANAGED)) {
            cluster.actions().find(resource.key(Task.MONITOR), node)
                    .ifPresent(probe -> cluster.actions().order(probe, monitor,
                            EnumSet.of(Relation.UNRUNNABLE_FIRST_BLOCKS)));
        }
        cluster.actions().find(resource.key(Task.STOP), node)
                .ifPresent(stop -> waitFor(stop, monitor));
        if (!isReady(node)) {
            monitor.clear(GraphAction.Flag.RUNNABLE);
        }
    }

    private void waitFor(GraphAction stop, GraphAction monitor) {
        if (!stop.is(GraphAction.Flag.OPTIONAL) && !resource.is(ScheduledResource.Flag.MANAGED)) {
            monitor.set(GraphAction.Flag.OPTIONAL);
        }
        if (!stop.is(GraphAction.Flag.RUNNABLE)) {
            monitor.clear(GraphAction.Flag.RUNNABLE);
        }
        if (resource.is(ScheduledResource.Flag.MANAGED)) {
            order(End.of(stop), End.of(monitor), Relation.FIRST_IMPLIES_THEN,
                    Relation.UNRUNNABLE_FIRST_BLOCKS);
        }
    }

    private void order(End first, End then, Relation... relations) {
        cluster.orderings().add(Ordering.of(first, then, relations));
    }
}
