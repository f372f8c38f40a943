package org.quorate.node;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.decision.StopgapPlan;
import org.quorate.model.ResourceId;
import org.quorate.state.ResourceOnNode;

/**
 * A node's private cluster of one, while it has no majority (docs/design/pair.md).
 *
 * @param local a controller's state whose cluster is the private copy, and whose lease never ends
 * @param served the resources that it may start and stop
 * @param kept the at-most-one resources that it looks after
 * @param decision where the next decision stands
 */
public record Stopgap(LocalState local, SortedSet<ResourceId> served, StopgapPlan.Kept kept,
        Deciding decision) {

    public Stopgap {
        served = Collections.unmodifiableSortedSet(new TreeSet<>(served));
    }

    /**
     * The last request for a decision.
     *
     * @param index the index of the copy at that time
     * @param isOpen whether the answer is still to come
     * @param againAt when time alone changes the decision, in nanoseconds on CLOCK_BOOTTIME
     */
    public record Deciding(long index, boolean isOpen, long againAt) {

        static final Deciding NEVER = new Deciding(-1, false, Long.MAX_VALUE);
    }

    /** Whether an action runs. The daemon's exit would cut it short. */
    boolean isBusy() {
        return !local.actions().begun().isEmpty();
    }

    /** What this node knows of the served resources on itself. */
    public SortedMap<ResourceId, ResourceOnNode> known() {
        return knownOf(served.stream());
    }

    /** The same, and of the resources that it keeps. */
    public SortedMap<ResourceId, ResourceOnNode> knownWithKept() {
        return knownOf(Stream.concat(served.stream(), kept.watched().stream()));
    }

    private SortedMap<ResourceId, ResourceOnNode> knownOf(Stream<ResourceId> ids) {
        var known = new TreeMap<ResourceId, ResourceOnNode>();
        ids.forEach(id -> known.put(id, local.cluster().resource(id).on(local.self().name())));
        return known;
    }
}
