package org.quorate.policy.actions;

import java.util.List;
import java.util.function.Predicate;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.state.work.Reason;

/** Creates the pseudo actions of a clone or bundle: start, running, stop, stopped and so on. */
final class InstancePoints {

    private InstancePoints() {}

    static void add(Cluster cluster, ScheduledResource whole, List<? extends ScheduledResource> instances) {
        var primitives = instances.stream().flatMap(instance -> instance.primitives().stream()).toList();
        var starts = primitives.stream().anyMatch(InstancePoints::starts);
        var stops = primitives.stream().anyMatch(InstancePoints::stops);
        var restarts = primitives.stream().anyMatch(one -> starts(one) && stops(one));
        var isActive = primitives.stream().anyMatch(one -> !one.active().isEmpty());
        point(cluster, whole, Task.START, starts);
        var running = point(cluster, whole, Task.RUNNING, starts);
        if (!starts && !isActive) {
            running.clear(GraphAction.Flag.RUNNABLE);
        }
        var stop = point(cluster, whole, Task.STOP, stops);
        point(cluster, whole, Task.STOPPED, stops);
        if (!restarts) {
            stop.set(GraphAction.Flag.MIGRATABLE);
        }
    }

    static void addPromotions(Cluster cluster, Clone clone) {
        var primitives = clone.primitives();
        var promotes = primitives.stream().anyMatch(one -> isRequired(one, Task.PROMOTE, action -> true));
        var demotes = primitives.stream().anyMatch(one -> isRequired(one, Task.DEMOTE, action -> true));
        point(cluster, clone, Task.PROMOTE, promotes);
        point(cluster, clone, Task.PROMOTED, promotes);
        point(cluster, clone, Task.DEMOTE, demotes);
        point(cluster, clone, Task.DEMOTED, demotes);
    }

    private static GraphAction point(Cluster cluster, ScheduledResource whole, String task,
            boolean takesPlace) {
        var point = ResourceActions.point(cluster, whole, task);
        if (takesPlace) {
            point.require(Reason.of(Reason.Kind.ROLE, "resource", whole.id()));
        }
        return point;
    }

    private static boolean starts(ScheduledResource primitive) {
        return isRequired(primitive, Task.START, action -> action.is(GraphAction.Flag.RUNNABLE));
    }

    /** A pseudo stop counts too, because the fencing of its node implies it. */
    private static boolean stops(ScheduledResource primitive) {
        return isRequired(primitive, Task.STOP,
                action -> action.is(GraphAction.Flag.RUNNABLE) || action.is(GraphAction.Flag.PSEUDO));
    }

    private static boolean isRequired(ScheduledResource primitive, String task,
            Predicate<GraphAction> happens) {
        return primitive.schedule().actions().stream().anyMatch(action -> action.task().equals(task)
                && !action.is(GraphAction.Flag.OPTIONAL) && happens.test(action));
    }
}
