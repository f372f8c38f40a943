package org.quorate.policy.placement;

import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.state.work.Reason;

/** Records assignments, and keeps each node's resource list and remaining capacity up to date. */
final class AssignmentRecorder {

    /** What it means when a resource gets no node. */
    enum OnFailure {
        /** The resource stops. */
        STOP,
        /** The resource is unaffected, because the assignment was only a trial. */
        TRY_AGAIN
    }

    private AssignmentRecorder() {}

    /** Assigns a resource and its descendants to the node, or to no node, regardless of scores. */
    static void force(ScheduledResource resource, @Nullable Node node, OnFailure onFailure) {
        if (!(resource instanceof Primitive)) {
            resource.children().forEach(child -> force(child, node, onFailure));
            return;
        }
        release(resource);
        resource.placement().markAssigned();
        if (node != null) {
            resource.placement().assignTo(node);
            node.assigned().add(resource);
            Capacity.take(node, resource);
        } else if (onFailure == OnFailure.STOP) {
            resource.placement().nextRole(Role.STOPPED);
            resource.schedule().actions().forEach(AssignmentRecorder::stopping);
        }
    }

    private static void stopping(GraphAction action) {
        if (action.task().equals(Task.STOP)) {
            action.require(Reason.of(Reason.Kind.NO_NODE));
        } else if (action.task().equals(Task.START) || action.intervalMs() > 0) {
            action.clear(GraphAction.Flag.RUNNABLE);
        }
    }

    /** Unassigns a resource and its descendants. */
    static void release(ScheduledResource resource) {
        resource.children().forEach(AssignmentRecorder::release);
        resource.placement().assignedTo().ifPresent(node -> {
            resource.placement().assignTo(null);
            resource.placement().clearAssigned();
            node.assigned().remove(resource);
            Capacity.giveBack(node, resource);
        });
    }
}
