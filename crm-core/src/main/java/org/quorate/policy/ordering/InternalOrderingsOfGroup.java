package org.quorate.policy.ordering;

import java.util.EnumSet;
import org.jspecify.annotations.Nullable;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/** The implicit orderings of a group: members start in order and stop in reverse. */
final class InternalOrderingsOfGroup {

    private final InternalOrderings orderings;
    private @Nullable ScheduledResource previous;
    private @Nullable ScheduledResource lastActive;

    InternalOrderingsOfGroup(InternalOrderings orderings) {
        this.orderings = orderings;
    }

    void add(Group group) {
        orderings.between(group, Task.STOP, group, Task.STOPPED, Relation.UNRUNNABLE_FIRST_BLOCKS);
        orderings.between(group, Task.STOPPED, group, Task.START, Relation.ORDERED);
        orderings.between(group, Task.START, group, Task.RUNNING, Relation.UNRUNNABLE_FIRST_BLOCKS);
        for (var member : group.children()) {
            orderings.add(member);
            var isPromotable = group.top().is(ScheduledResource.Flag.PROMOTABLE);
            addStartOrPromote(group, member, Task.START, Task.RUNNING);
            addStopOrDemote(group, member, Task.STOP, Task.STOPPED);
            if (isPromotable) {
                addStartOrPromote(group, member, Task.PROMOTE, Task.PROMOTED);
                addStopOrDemote(group, member, Task.DEMOTE, Task.DEMOTED);
            }
            if (group.isOrdered() && previous != null) {
                addAfter(previous, member, isPromotable);
            }
            addPartlyActive(group, member);
            previous = member;
        }
    }

    /** Orders a member's start or promote between the two pseudo actions of the group. */
    private void addStartOrPromote(Group group, ScheduledResource member, String begin, String done) {
        orderings.between(member, begin, group, done, Relation.UNRUNNABLE_FIRST_BLOCKS,
                Relation.FIRST_IMPLIES_THEN, Relation.FIRST_IMPLIES_THEN_GRAPHED);
        orderings.between(group, begin, member, begin, Relation.THEN_IMPLIES_FIRST_GRAPHED);
    }

    /** The first member stops last, so only its stop marks the group as stopped. */
    private void addStopOrDemote(Group group, ScheduledResource member, String begin, String done) {
        var relations = EnumSet.of(Relation.THEN_IMPLIES_FIRST_GRAPHED);
        var isLast = group.isOrdered() && previous == null;
        if (isLast) {
            relations.add(Relation.ORDERED);
        }
        orderings.between(group, begin, member, begin, relations.toArray(Relation[]::new));
        orderings.between(member, begin, group, done,
                isLast ? Relation.FIRST_IMPLIES_THEN : Relation.FIRST_IMPLIES_THEN_GRAPHED);
    }

    private void addAfter(ScheduledResource before, ScheduledResource member, boolean isPromotable) {
        orderings.between(before, Task.START, member, Task.START, Relation.FIRST_IMPLIES_THEN,
                Relation.UNRUNNABLE_FIRST_BLOCKS);
        orderings.between(member, Task.STOP, before, Task.STOP, Relation.ORDERED,
                Relation.INTERMEDIATE_STOP);
        if (isActive(member) && !isActive(before)) {
            // A member was inserted. The usual restart orderings do not reach the members after it.
            orderings.between(member, Task.STOP, before, Task.START, Relation.THEN_IMPLIES_FIRST,
                    Relation.UNRUNNABLE_FIRST_BLOCKS);
        }
        if (isPromotable) {
            orderings.between(before, Task.PROMOTE, member, Task.PROMOTE, Relation.FIRST_IMPLIES_THEN,
                    Relation.UNRUNNABLE_FIRST_BLOCKS);
            orderings.between(member, Task.DEMOTE, before, Task.DEMOTE, Relation.ORDERED);
        }
    }

    /** The active members of a partly active group stop in order too. */
    private void addPartlyActive(Group group, ScheduledResource member) {
        if (!isActive(member)) {
            return;
        }
        if (group.isOrdered() && previous != null && !isActive(previous) && lastActive != null) {
            orderings.between(member, Task.STOP, lastActive, Task.STOP, Relation.ORDERED);
        }
        lastActive = member;
    }

    private static boolean isActive(ScheduledResource resource) {
        return !resource.active().isEmpty();
    }
}
