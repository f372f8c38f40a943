package org.quorate.policy.actions;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.policy.cluster.ActiveNode;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.state.work.Reason;

/**
 * Creates the actions that take one primitive from its current node and role to the next.
 *
 * <p>First come the actions of a restart into the same role. They are required only if the primitive moves or
 * recovers. Then come the actions that lead from that role to the next role.
 */
final class RoleChanges {

    /** Whether the steps of a restart are required, or optional until another rule requires them. */
    private enum Need {
        REQUIRED, OFFERED
    }

    private final Cluster cluster;
    private final Primitive resource;
    private final ActiveNode active;
    private final @Nullable Node current;
    private final @Nullable Node next;
    private final Set<Cause> causes = EnumSet.noneOf(Cause.class);
    private boolean isRestarting;

    /** The reasons for a restart. */
    private enum Cause {
        MOVE, FAILURE, FAILED_PROMOTED, TOO_MANY, LOST_MIGRATION, BLOCKED, CHANGED
    }

    private RoleChanges(Cluster cluster, Primitive resource) {
        this.cluster = cluster;
        this.resource = resource;
        this.active = ActiveNode.of(resource);
        this.current = active.node();
        this.next = resource.placement().assignedTo().orElse(null);
    }

    static void add(Cluster cluster, Primitive resource) {
        new RoleChanges(cluster, resource).add();
    }

    private void add() {
        if (!resource.placement().isNextRoleKnown()) {
            resource.placement().nextRole(next == null ? Role.STOPPED : Role.STARTED);
        }
        resource.status().danglingMigrations().forEach(this::endMigration);
        var moves = current != null && next != null && current != next
                && resource.placement().nextRole() != Role.STOPPED;
        var mayMigrate = moves && Migration.isPossible(resource, current);
        if (moves) {
            causes.add(Cause.MOVE);
        }
        mayMigrate &= !abortsMigration(mayMigrate);
        if (resource.status().isStartPending()) {
            ResourceActions.offer(cluster, resource, Task.START, next).set(GraphAction.Flag.ALWAYS_IN_GRAPH);
        }
        findRestart(moves);
        restart();
        changeRole();
        MonitorActions.add(cluster, resource);
        if (mayMigrate && current != null && next != null) {
            Migration.add(cluster, resource, current, next);
        }
    }

    private void endMigration(Node node) {
        var stop = ResourceActions.require(cluster, resource, Task.STOP, node,
                reason(Reason.Kind.FAILED, "operation", Task.MIGRATE_TO));
        stop.set(GraphAction.Flag.ENDS_MIGRATION);
    }

    /**
     * Returns whether a partial live migration is aborted. Without a migration, it checks for
     * multiple-active.
     */
    private boolean abortsMigration(boolean mayMigrate) {
        var source = resource.status().migrationSource();
        var target = resource.status().migrationTarget();
        if (source.isPresent() && target.isPresent() && mayMigrate && active.all() == 2
                && current == source.get() && next == target.get()) {
            resource.schedule().clearUnexpectedlyActive();
            return false;
        }
        if (source.isPresent() || target.isPresent()) {
            causes.add(Cause.LOST_MIGRATION);
            resource.status().migrating(null, null);
            resource.schedule().clearUnexpectedlyActive();
            return true;
        }
        checkMultipleActive();
        return false;
    }

    /** A resource that does not require fencing counts as active on clean nodes only. */
    private void checkMultipleActive() {
        var count = resource.is(ScheduledResource.Flag.NEEDS_FENCING) ? active.all() : active.clean();
        if (count <= 1) {
            resource.schedule().clearUnexpectedlyActive();
            return;
        }
        switch (resource.multipleActive()) {
            case STOP_START -> causes.add(Cause.TOO_MANY);
            case STOP_UNEXPECTED -> {
                causes.add(Cause.TOO_MANY);
                resource.schedule().markUnexpectedlyActive();
            }
            case STOP_ONLY, BLOCK -> {
                // The status phase has already banned or blocked it.
            }
        }
    }

    private void findRestart(boolean moves) {
        if (moves) {
            return;
        }
        if (resource.status().isFailed()) {
            if (resource.status().isStopRequired()) {
                causes.add(Cause.FAILURE);
            } else if (resource.placement().nextRole() == Role.PROMOTED) {
                causes.add(Cause.FAILED_PROMOTED);
            }
        } else if (resource.is(ScheduledResource.Flag.BLOCKED)) {
            causes.add(Cause.BLOCKED);
        } else if (isAboveStarted(resource.status().role()) && current != null && next != null
                && !ResourceActions.offer(cluster, resource, Task.START, next)
                        .is(GraphAction.Flag.OPTIONAL)) {
            causes.add(Cause.CHANGED);
        }
    }

    private static boolean isAboveStarted(Role role) {
        return role == Role.UNPROMOTED || role == Role.PROMOTED;
    }

    /** Stops it on its current node, and brings it to the same role on its next node. */
    private void restart() {
        isRestarting = true;
        var stops = causes.stream().anyMatch(cause -> cause != Cause.FAILED_PROMOTED);
        var need = stops ? Need.REQUIRED : Need.OFFERED;
        var role = resource.status().role();
        while (role != Role.STOPPED) {
            role = step(role, Role.STOPPED, need, current);
        }
        while (resource.status().role().compareTo(resource.placement().nextRole()) <= 0
                && role != resource.status().role()
                && !resource.is(ScheduledResource.Flag.BLOCKED)) {
            var promotes = RoleSteps.after(role, resource.status().role()) == Role.PROMOTED
                    && causes.contains(Cause.FAILED_PROMOTED);
            role = step(role, resource.status().role(), promotes ? Need.REQUIRED : need, next);
        }
        isRestarting = false;
    }

    private void changeRole() {
        var role = resource.status().role();
        while (role != resource.placement().nextRole()) {
            role = step(role, resource.placement().nextRole(), Need.REQUIRED, next);
        }
    }

    private Role step(Role from, Role to, Need need, @Nullable Node node) {
        switch (RoleSteps.task(from, to)) {
            case Task.STOP -> stop(need);
            case Task.DEMOTE -> demote(need);
            case Task.START -> start(need, node);
            case Task.PROMOTE -> promote(need, node);
            default -> {
                // The two roles are the same to the agent.
            }
        }
        return RoleSteps.after(from, to);
    }

    private void stop(Need need) {
        for (var node : resource.active()) {
            if (isExpected(node)) {
                continue;
            }
            var target = resource.status().migrationTarget();
            if (target.isPresent() && node == target.get() && node == next) {
                continue;
            }
            stop(target.isPresent() ? Need.REQUIRED : need, node);
        }
    }

    private void stop(Need need, Node node) {
        var stop = make(need, Task.STOP, node);
        if (next == null) {
            stop.explain(reason(Reason.Kind.NO_NODE));
        }
        if (!resource.is(ScheduledResource.Flag.MANAGED)) {
            stop.clear(GraphAction.Flag.RUNNABLE);
        }
        if (resource.is(ScheduledResource.Flag.NEEDS_UNFENCING)) {
            cluster.actions().order(stop, UnfencingActions.of(cluster, node),
                    EnumSet.of(Relation.THEN_IMPLIES_FIRST));
        }
    }

    private void demote(Need need) {
        for (var node : resource.active()) {
            if (!isExpected(node)) {
                make(need, Task.DEMOTE, node);
            }
        }
    }

    private void start(Need need, @Nullable Node node) {
        var start = ResourceActions.offer(cluster, resource, Task.START, node);
        UnfencingActions.order(cluster, resource, start, Relation.FIRST_IMPLIES_THEN);
        if (start.is(GraphAction.Flag.RUNNABLE) && need == Need.REQUIRED) {
            start.require(why());
        }
        if (node != null && isExpected(node)) {
            start.set(GraphAction.Flag.PSEUDO);
        }
    }

    /** Schedules the promotion, which can run only if the resource is active or can start. */
    private void promote(Need need, @Nullable Node node) {
        var canStart = required(Task.START, node).map(start -> start.is(GraphAction.Flag.RUNNABLE))
                .orElse(true);
        if (canStart) {
            var promote = make(need, Task.PROMOTE, node);
            UnfencingActions.order(cluster, resource, promote, Relation.FIRST_IMPLIES_THEN);
            if (node != null && isExpected(node)) {
                promote.set(GraphAction.Flag.PSEUDO);
            }
        } else {
            required(Task.PROMOTE, node).ifPresent(promote -> promote.clear(GraphAction.Flag.RUNNABLE));
        }
    }

    private Optional<GraphAction> required(String task, @Nullable Node node) {
        return cluster.actions().find(resource.key(task), node);
    }

    private GraphAction make(Need need, String task, @Nullable Node node) {
        return need == Need.REQUIRED
                ? ResourceActions.require(cluster, resource, task, node, why())
                : ResourceActions.offer(cluster, resource, task, node);
    }

    /** Whether this is the node where multiple-active=stop_unexpected leaves the resource running. */
    private boolean isExpected(Node node) {
        return isRestarting && resource.schedule().isUnexpectedlyActive()
                && resource.placement().nextRole() != Role.STOPPED && next == node;
    }

    private Reason why() {
        if (isRestarting) {
            return causes.stream().findFirst().map(this::why).orElseGet(() -> reason(Reason.Kind.RESTART));
        }
        if (resource.placement().nextRole() == Role.STOPPED) {
            return reason(next == null ? Reason.Kind.NO_NODE : Reason.Kind.TARGET_ROLE);
        }
        return reason(resource.status().role() == Role.STOPPED ? Reason.Kind.NOT_RUNNING : Reason.Kind.ROLE);
    }

    private Reason why(Cause cause) {
        return switch (cause) {
            case MOVE -> Optional.ofNullable(current).flatMap(from -> Departures.of(resource, from))
                    .orElseGet(() -> reason(Reason.Kind.BETTER_NODE));
            case FAILURE, FAILED_PROMOTED, LOST_MIGRATION -> reason(Reason.Kind.FAILED);
            case TOO_MANY -> reason(Reason.Kind.TOO_MANY);
            case BLOCKED -> reason(Reason.Kind.BLOCKED);
            case CHANGED -> reason(Reason.Kind.CHANGED);
        };
    }

    private Reason reason(Reason.Kind kind, String... facts) {
        var all = new java.util.ArrayList<String>(java.util.List.of("resource", resource.id()));
        if (current != null) {
            all.addAll(java.util.List.of("node", current.name(), "from", current.name()));
        }
        if (next != null) {
            all.addAll(java.util.List.of("to", next.name()));
        }
        all.addAll(java.util.List.of(facts));
        return Reason.of(kind, all.toArray(String[]::new));
    }
}
