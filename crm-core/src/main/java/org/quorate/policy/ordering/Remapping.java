package org.quorate.policy.ordering;

import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/**
 * Maps the actions of collectives. For example, an action ordered after a clone's start waits until the clone
 * is running.
 */
final class Remapping {

    private Remapping() {}

    /**
     * The action to wait for. For a collective it is the pseudo action that marks completion, including
     * notifications.
     */
    static GraphAction done(GraphAction action) {
        var resource = action.resource().orElse(null);
        if (resource == null || resource instanceof Primitive || action.intervalMs() > 0
                || action.task().equals(Task.NOTIFY) || action.task().equals(Task.NOTIFIED)) {
            return action;
        }
        var task = switch (action.task()) {
            case Task.START, Task.RUNNING -> Task.RUNNING;
            case Task.STOP, Task.STOPPED -> Task.STOPPED;
            case Task.PROMOTE, Task.PROMOTED -> Task.PROMOTED;
            case Task.DEMOTE, Task.DEMOTED -> Task.DEMOTED;
            default -> "";
        };
        return task.isEmpty() ? action : done(action, resource, task);
    }

    private static GraphAction done(GraphAction action, ScheduledResource resource, String task) {
        var isNotified = resource.is(ScheduledResource.Flag.NOTIFY) && !(resource instanceof Group);
        var candidates = resource.schedule().actions(isNotified ? Task.NOTIFIED : task);
        if (candidates.isEmpty()) {
            return action;
        }
        var key = isNotified
                ? resource.id() + "_confirmed-post_notify_" + task + "_0"
                : resource.key(task);
        for (var candidate : candidates) {
            if (candidate.key().equals(key)) {
                return candidate;
            }
        }
        return action;
    }

    /** The primitive's task for a completion task of its parent: start for running, and so on. */
    static String atomic(ScheduledResource resource, String task) {
        if (!(resource instanceof Primitive)) {
            return task;
        }
        return switch (task) {
            case Task.RUNNING -> Task.START;
            case Task.STOPPED -> Task.STOP;
            case Task.PROMOTED -> Task.PROMOTE;
            case Task.DEMOTED -> Task.DEMOTE;
            default -> task;
        };
    }

    /**
     * The instances' task for a pseudo action of their parent. For a notification it is the notified task.
     */
    static String ofInstances(GraphAction action, ScheduledResource instance) {
        var task = action.task();
        if (task.equals(Task.NOTIFY) || task.equals(Task.NOTIFIED)) {
            var told = action.key().substring(action.key().indexOf("_notify_") + "_notify_".length());
            task = told.substring(0, told.lastIndexOf('_'));
        }
        return atomic(instance, task);
    }

    static boolean isCollective(ScheduledResource resource) {
        return resource instanceof Clone || resource instanceof Bundle;
    }
}
