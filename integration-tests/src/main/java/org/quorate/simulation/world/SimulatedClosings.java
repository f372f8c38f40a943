package org.quorate.simulation.world;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;

/** The resources that a machine's guardian has closed, as its files in the run folder say. */
final class SimulatedClosings {

    private final Runnable endWork;
    private final Supplier<GuardOrders> orders;
    /** The last deadline at which each was closed. */
    private final SortedMap<ResourceId, Long> closed = new TreeMap<>();
    /** Those that the daemon knows to be killed. */
    private final Set<ResourceId> known = new HashSet<>();

    /** @param endWork lets the guardian finish what it has begun */
    SimulatedClosings(Runnable endWork, Supplier<GuardOrders> orders) {
        this.endWork = endWork;
        this.orders = orders;
    }

    void close(ResourceId resource, long deadline) {
        closed.merge(resource, deadline, Math::max);
        known.remove(resource);
    }

    void forget() {
        closed.clear();
        known.clear();
    }

    boolean has(ResourceId resource) {
        return closed.containsKey(resource);
    }

    List<ResourceId> all() {
        return List.copyOf(closed.keySet());
    }

    /** Whether the daemon has not dealt with its closing yet. */
    boolean isStruck(ResourceId resource) {
        return has(resource) && !known.contains(resource);
    }

    /** Whether the daemon also takes it for running. */
    boolean isUnnoticed(ResourceId resource) {
        var hold = orders.get().holds().get(resource);
        return isStruck(resource) && hold != null && hold.stage() == Hold.Stage.RUNNING;
    }

    /** The daemon waits for the guardian before it touches a closed resource. */
    void awaitEnd(ResourceId resource) {
        if (has(resource)) {
            endWork.run();
        }
    }

    void noteKilled(ResourceId resource) {
        if (!reopen(resource)) {
            known.add(resource);
        }
    }

    /** Opens the resource if the guardian has a later deadline for it, and returns whether it is open. */
    boolean reopen(ResourceId resource) {
        if (closed.getOrDefault(resource, Long.MIN_VALUE) < orders.get().deadline(resource)) {
            closed.remove(resource);
            known.remove(resource);
        }
        return !has(resource);
    }
}
