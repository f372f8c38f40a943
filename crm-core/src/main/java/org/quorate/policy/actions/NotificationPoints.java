package org.quorate.policy.actions;

import java.util.EnumSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/**
 * The pseudo actions around a change of a clone with {@code notify=true}. Their order is: pre-notify,
 * confirmed, the change itself, post-notify, confirmed.
 *
 * @param task the change: {@code start}, {@code stop}, {@code promote} or {@code demote}
 * @param pre null if there is no pre-notification, as for a stop that fencing implies
 */
record NotificationPoints(String task, @Nullable GraphAction pre, @Nullable GraphAction preDone,
        GraphAction post,
        GraphAction postDone) {

    static final String TYPE = "notify_type";
    static final String OPERATION = "notify_operation";

    /** Creates the pseudo actions for all changes of a clone, and orders one change after the other. */
    static void add(Cluster cluster, Clone clone) {
        var start = around(cluster, clone, Task.START, Task.RUNNING);
        var stop = around(cluster, clone, Task.STOP, Task.STOPPED);
        order(cluster, stop, start);
        if (!clone.isPromotable()) {
            return;
        }
        var promote = around(cluster, clone, Task.PROMOTE, Task.PROMOTED);
        var demote = around(cluster, clone, Task.DEMOTE, Task.DEMOTED);
        order(cluster, stop, promote);
        order(cluster, start, promote);
        order(cluster, demote, promote);
        order(cluster, demote, start);
        order(cluster, demote, stop);
    }

    private static void order(Cluster cluster, Optional<NotificationPoints> first,
            Optional<NotificationPoints> then) {
        first.ifPresent(before -> then.map(NotificationPoints::pre).ifPresent(
                pre -> cluster.actions().order(before.postDone, pre, EnumSet.of(Relation.ORDERED))));
    }

    /** Creates the pseudo actions for one change, if the resource has notifications enabled. */
    private static Optional<NotificationPoints> around(Cluster cluster, ScheduledResource resource,
            String task,
            String done) {
        var begin = cluster.actions().find(resource.key(task), null);
        var end = cluster.actions().find(resource.key(done), null);
        if (begin.isEmpty() || end.isEmpty() || !resource.is(ScheduledResource.Flag.NOTIFY)) {
            return Optional.empty();
        }
        var pre = point(cluster, resource, begin.get(), Task.NOTIFY, "pre");
        var preDone = point(cluster, resource, begin.get(), Task.NOTIFIED, "confirmed-pre");
        pre.set(GraphAction.Flag.RUNNABLE);
        preDone.set(GraphAction.Flag.RUNNABLE);
        cluster.actions().order(pre, preDone, EnumSet.of(Relation.ORDERED));
        cluster.actions().order(preDone, begin.get(), EnumSet.of(Relation.ORDERED));
        var points = after(cluster, resource, task, end.get());
        cluster.actions().order(preDone, points.post, EnumSet.of(Relation.ORDERED));
        return Optional.of(new NotificationPoints(task, pre, preDone, points.post, points.postDone));
    }

    /** Creates only the post-notify pseudo actions, after the given action. */
    static NotificationPoints after(Cluster cluster, ScheduledResource resource, String task,
            GraphAction end) {
        var post = point(cluster, resource, end, Task.NOTIFY, "post");
        var postDone = point(cluster, resource, end, Task.NOTIFIED, "confirmed-post");
        if (end.is(GraphAction.Flag.RUNNABLE)) {
            post.set(GraphAction.Flag.RUNNABLE);
            postDone.set(GraphAction.Flag.RUNNABLE);
        } else {
            post.clear(GraphAction.Flag.RUNNABLE);
            postDone.clear(GraphAction.Flag.RUNNABLE);
        }
        cluster.actions().order(end, post, EnumSet.of(Relation.FIRST_IMPLIES_THEN));
        cluster.actions().order(post, postDone, EnumSet.of(Relation.FIRST_IMPLIES_THEN));
        return new NotificationPoints(task, null, null, post, postDone);
    }

    /** Finds the existing pseudo actions of a change. */
    static Optional<NotificationPoints> find(Cluster cluster, ScheduledResource resource, String task,
            String done) {
        var pre = cluster.actions().find(key(resource.id(), "pre", task), null);
        var preDone = cluster.actions().find(key(resource.id(), "confirmed-pre", task), null);
        var post = cluster.actions().find(key(resource.id(), "post", done), null);
        var postDone = cluster.actions().find(key(resource.id(), "confirmed-post", done), null);
        if (pre.isEmpty() || preDone.isEmpty() || post.isEmpty() || postDone.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new NotificationPoints(task, pre.get(), preDone.get(), post.get(), postDone.get()));
    }

    /** Whether none of them is part of the transition so far. */
    boolean isIdle() {
        return isIdle(pre) && isIdle(preDone) && isIdle(post) && isIdle(postDone);
    }

    private static boolean isIdle(@Nullable GraphAction point) {
        return point == null
                || (point.is(GraphAction.Flag.OPTIONAL) && !point.is(GraphAction.Flag.ALWAYS_IN_GRAPH));
    }

    static String key(String resource, String type, String operation) {
        return resource + "_" + type + "_notify_" + operation + "_0";
    }

    private static GraphAction point(Cluster cluster, ScheduledResource resource, GraphAction around,
            String task, String type) {
        var point = cluster.actions().named(resource, task, 0, null,
                key(resource.id(), type, around.task()));
        point.set(GraphAction.Flag.PSEUDO);
        if (!around.is(GraphAction.Flag.OPTIONAL)) {
            around.reason().ifPresentOrElse(point::require, () -> point.clear(GraphAction.Flag.OPTIONAL));
        }
        point.setMeta(TYPE, type);
        point.setMeta(OPERATION, around.task());
        return point;
    }
}
