package org.quorate.policy.actions;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.model.text.TextMap;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/**
 * Creates the notify actions for the instances of clones with {@code notify=true}. It runs after the
 * orderings are applied, because only changes that take place are notified.
 */
public final class Notifications {

    private final Cluster cluster;
    private final NotificationPoints points;
    private final NotifyVariables variables;
    /** The variables of the pre-notification and of the post-notification. */
    private final TextMap before;
    private final TextMap after;

    private Notifications(Cluster cluster, NotificationPoints points, NotifyVariables variables) {
        this.cluster = cluster;
        this.points = points;
        this.variables = variables;
        before = points.pre() == null ? TextMap.NONE : told(points.pre(), variables);
        after = told(points.post(), variables);
    }

    private static TextMap told(GraphAction point, NotifyVariables variables) {
        return variables.values().withAll(point.meta());
    }

    public static void add(Cluster cluster) {
        cluster.resources().forEach(resource -> add(cluster, resource));
    }

    private static void add(Cluster cluster, ScheduledResource resource) {
        switch (resource) {
            case Clone clone -> addTo(cluster, clone);
            case Bundle bundle -> bundle.inside().ifPresent(inside -> addTo(cluster, inside));
            case Primitive _,Group _ -> {
                // Only clones notify.
            }
        }
    }

    private static void addTo(Cluster cluster, Clone clone) {
        if (!clone.is(ScheduledResource.Flag.NOTIFY)) {
            return;
        }
        var isChanging = changes(clone);
        var told = new ArrayList<NotificationPoints>();
        for (var change : clone.isPromotable() ? Change.values() : Change.OF_ANY) {
            NotificationPoints.find(cluster, clone, change.task, change.done)
                    .filter(points -> isChanging || !points.isIdle()).ifPresent(told::add);
        }
        if (told.isEmpty()) {
            return;
        }
        var variables = NotifyVariables.of(cluster, clone);
        var instances = clone.primitives();
        instances.forEach(instance -> explain(instance, variables));
        for (var points : told) {
            if (variables.tells(points.task())) {
                require(points);
            }
            new Notifications(cluster, points, variables).addNotifications(instances);
        }
    }

    /** The changes that are notified, in this order. */
    private enum Change {

        START(Task.START, Task.RUNNING), STOP(Task.STOP, Task.STOPPED), PROMOTE(Task.PROMOTE,
                Task.PROMOTED), DEMOTE(Task.DEMOTE, Task.DEMOTED);

        private static final Change[] OF_ANY = {START, STOP};

        private final String task;
        private final String done;

        Change(String task, String done) {
            this.task = task;
            this.done = done;
        }
    }

    private static boolean changes(Clone clone) {
        return clone.primitives().stream().flatMap(instance -> instance.schedule().actions().stream())
                .anyMatch(action -> isChange(action) && !action.is(GraphAction.Flag.OPTIONAL));
    }

    private static boolean isChange(GraphAction action) {
        return switch (action.task()) {
            case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE -> true;
            default -> false;
        };
    }

    private static void require(NotificationPoints points) {
        if (points.pre() != null && points.preDone() != null) {
            points.pre().clear(GraphAction.Flag.OPTIONAL);
            points.preDone().clear(GraphAction.Flag.OPTIONAL);
        }
        points.post().clear(GraphAction.Flag.OPTIONAL);
        points.postDone().clear(GraphAction.Flag.OPTIONAL);
    }

    /** Notifies the other instances of a stop that fencing implies, after the fencing. */
    public static void afterFencing(Cluster cluster, GraphAction stop, Primitive resource,
            GraphAction fence) {
        if (!resource.is(ScheduledResource.Flag.NOTIFY)) {
            return;
        }
        var points = NotificationPoints.after(cluster, resource, Task.STOP, fence);
        var variables = NotifyVariables.ofStop(cluster, resource,
                stop.node().map(Node::name).orElse(""));
        var instances = resource.top().primitives();
        instances.forEach(instance -> explain(instance, variables));
        new Notifications(cluster, points, variables).addNotifications(instances);
    }

    private void addNotifications(List<Primitive> instances) {
        for (var instance : instances) {
            switch (points.task()) {
                case Task.STOP -> notifyStopOrDemote(instance);
                case Task.DEMOTE -> {
                    if (variables.tells(Task.DEMOTE)) {
                        notifyStopOrDemote(instance);
                    }
                }
                case Task.START, Task.PROMOTE -> {
                    if (variables.tells(points.task())) {
                        notifyStartOrPromote(instance);
                    }
                }
                default -> throw new IllegalStateException("there are no notifications for " + points.task());
            }
        }
    }

    /** Passes the notify variables to the start, stop, promote and demote actions too. */
    private static void explain(Primitive instance, NotifyVariables variables) {
        for (var action : instance.schedule().actions()) {
            if (isChange(action) && !action.is(GraphAction.Flag.OPTIONAL) && action.node().isPresent()) {
                action.setMeta(variables.values());
            }
        }
    }

    /** Notifies an instance of a stop or demote. An instance that stops gets no post-stop notification. */
    private void notifyStopOrDemote(Primitive instance) {
        if (instance.status().role() == Role.STOPPED) {
            return;
        }
        for (var node : instance.active()) {
            var stop = find(instance, Task.STOP, node);
            if (stop.filter(action -> isImplied(action, node)).isPresent()) {
                continue;
            }
            addNotify(instance, node, points.pre(), points.preDone());
            if (points.task().equals(Task.DEMOTE) || stop.isEmpty()
                    || stop.get().is(GraphAction.Flag.OPTIONAL)) {
                addPostNotification(instance, node);
            }
        }
    }

    private void notifyStartOrPromote(Primitive instance) {
        if (instance.placement().nextRole() == Role.STOPPED || instance.placement().assignedTo().isEmpty()) {
            return;
        }
        var node = instance.placement().assignedTo().get();
        var start = find(instance, Task.START, node);
        if (start.filter(action -> !action.is(GraphAction.Flag.RUNNABLE)).isPresent()
                && isDown(instance, node)) {
            return;
        }
        var isStarting = points.task().equals(Task.START)
                && start.filter(action -> !action.is(GraphAction.Flag.OPTIONAL)).isPresent();
        if (!isStarting) {
            addNotify(instance, node, points.pre(), points.preDone());
        }
        addPostNotification(instance, node);
    }

    /** Whether an instance does not run on a node, or stops there now. */
    private boolean isDown(Primitive instance, Node node) {
        return !instance.status().isActiveOn(node)
                || find(instance, Task.STOP, node).filter(stop -> !stop.is(GraphAction.Flag.OPTIONAL))
                        .isPresent();
    }

    /** Whether fencing implies the stop. An instance on a fenced node is not notified. */
    private static boolean isImplied(GraphAction stop, Node node) {
        return stop.is(GraphAction.Flag.PSEUDO)
                && (node.is(Node.Flag.UNCLEAN) || node.is(Node.Flag.REMOTE_NEEDS_RESET));
    }

    private Optional<GraphAction> find(Primitive instance, String task, Node node) {
        return cluster.actions().find(instance.key(task), node);
    }

    private void addPostNotification(Primitive instance, Node node) {
        addNotify(instance, node, points.post(), points.postDone());
        for (var action : instance.schedule().actions()) {
            if (action.intervalMs() > 0 && !action.task().equals(Task.CANCEL)) {
                cluster.actions().order(points.postDone(), action, EnumSet.of(Relation.ORDERED));
            }
        }
    }

    /** Creates one notify action. A real stop and a stop implied by fencing share it. */
    private void addNotify(Primitive instance, Node node, @Nullable GraphAction point,
            @Nullable GraphAction done) {
        if (point == null || done == null || !node.is(Node.Flag.ONLINE)
                || !point.is(GraphAction.Flag.RUNNABLE)) {
            return;
        }
        var meta = point == points.pre() ? before : after;
        var notify = cluster.actions().named(instance, Task.NOTIFY, 0, node, NotificationPoints
                .key(instance.id(), meta.getOrDefault(NotificationPoints.TYPE, ""), points.task()));
        if (!point.is(GraphAction.Flag.OPTIONAL) && instance.is(ScheduledResource.Flag.MANAGED)) {
            point.reason().ifPresentOrElse(notify::require, () -> notify.clear(GraphAction.Flag.OPTIONAL));
        }
        ResourceActions.judge(cluster, notify, instance);
        if (notify.meta().isEmpty()) {
            notify.setMeta(meta);
        } else {
            notify.setMeta(variables.values());
        }
        cluster.actions().order(point, notify, EnumSet.of(Relation.ORDERED));
        cluster.actions().order(notify, done, EnumSet.of(Relation.ORDERED));
    }
}
