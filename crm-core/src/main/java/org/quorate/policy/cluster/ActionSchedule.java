package org.quorate.policy.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** What the actions phase scheduled for one resource. */
public final class ActionSchedule {

    /** The actions of one task. There are few tasks, so a list of these is faster than a hash table. */
    private record TaskActions(String task, String key, List<GraphAction> made, List<GraphAction> view) {

        TaskActions(String task, String key) {
            var made = new ArrayList<GraphAction>(2);
            this(task, key, made, Collections.unmodifiableList(made));
        }
    }

    private final String id;
    private final List<GraphAction> actions = new ArrayList<>();
    private final List<TaskActions> actionsByTask = new ArrayList<>(4);
    private boolean isReloading;
    private boolean isUnexpectedlyActive;

    ActionSchedule(String id) {
        this.id = id;
    }

    String key(String task) {
        return of(task).key;
    }

    /** All its actions, in order of creation. */
    public List<GraphAction> actions() {
        return Collections.unmodifiableList(actions);
    }

    private TaskActions of(String task) {
        for (var each : actionsByTask) {
            if (each.task.equals(task)) {
                return each;
            }
        }
        var another = new TaskActions(task, GraphAction.key(id, task, 0));
        actionsByTask.add(another);
        return another;
    }

    /** Its actions of that task, the newest first. */
    public List<GraphAction> actions(String task) {
        for (var each : actionsByTask) {
            if (each.task.equals(task)) {
                return each.view;
            }
        }
        return List.of();
    }

    void add(GraphAction action) {
        actions.add(action);
        of(action.task()).made.addFirst(action);
    }

    /** Whether a changed definition is applied by a reload instead of a restart. */
    public boolean isReloading() {
        return isReloading;
    }

    public void markReloading() {
        isReloading = true;
    }

    public void clearReloading() {
        isReloading = false;
    }

    /** Whether multiple-active=stop_unexpected stops it on all nodes but the assigned one. */
    public boolean isUnexpectedlyActive() {
        return isUnexpectedlyActive;
    }

    public void markUnexpectedlyActive() {
        isUnexpectedlyActive = true;
    }

    public void clearUnexpectedlyActive() {
        isUnexpectedlyActive = false;
    }
}
