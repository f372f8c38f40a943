package org.quorate.executor.isolation;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.executor.folders.Closings;
import org.quorate.executor.folders.Closings.Mark;
import org.quorate.executor.linux.Posix;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;

/**
 * Holds the guardian's marks against its orders: which closings are news to this daemon, and which resources
 * may be opened again. Thread-safe, for one thread per resource.
 */
final class ClosedResources {

    private final Closings closings;
    private final PauseRecords records;
    /** For a resource that this daemon knows to be killed, the last deadline among its marks, in ms. */
    private final Map<String, Long> killedUpTo = new ConcurrentHashMap<>();
    private volatile GuardOrders orders = GuardOrders.NONE;
    private volatile GuardOrders expected = GuardOrders.NONE;

    ClosedResources(Closings closings, PauseRecords records) {
        this.closings = closings;
        this.records = records;
    }

    /** Call before the guardian gets new orders. Until {@link #follow}, the earlier deadline counts. */
    void expect(GuardOrders changed) {
        expected = changed;
    }

    /** Call when the guardian has these orders. */
    void follow(GuardOrders changed) {
        expected = changed;
        orders = changed;
    }

    /** Whether the guardian has acted at a deadline, and this daemon has not dealt with that. */
    boolean isStruck(String resource) {
        return closings.has(resource) && closings.marks(resource).stream()
                .anyMatch(mark -> mark.dueMs() > killedUpTo.getOrDefault(resource, 0L));
    }

    /** Whether its hold says that it runs, though it does not.  */
    boolean isUnnoticed(String resource) {
        return isIn(Hold.Stage.RUNNING, resource) && (records.has(resource) || isStruck(resource));
    }

    /** Whether it is killed, and the node has no more to learn from its marks. */
    boolean isDoneWith(String resource) {
        return (hold(resource).isEmpty() || (killedUpTo.containsKey(resource) && !isStruck(resource)))
                && !records.has(resource);
    }

    /** Whether it is paused, and the node has given it up. */
    boolean isToBeKilled(String resource) {
        return isIn(Hold.Stage.KILLED, resource) && records.has(resource);
    }

    /** Takes note of a kill that has ended with these marks, and opens the resource if it may. */
    Pauses.Killed killed(String resource, List<Mark> marks) throws IOException {
        int processes = 0;
        int addresses = 0;
        for (var mark : marks) {
            processes += mark.told("processes").stream().mapToInt(Integer::parseInt).sum();
            addresses += mark.told("address").size();
        }
        killedUpTo.put(resource, marks.stream().mapToLong(Mark::dueMs).max().orElse(0));
        if (!isStruck(resource)) {
            reopen(resource);
        }
        return new Pauses.Killed(processes, addresses);
    }

    /** Returns false if the resource stays closed, because the guardian has no later deadline for it. */
    boolean reopen(String resource) {
        boolean isOpen = closings.reopen(resource, deadline(resource));
        if (isOpen) {
            killedUpTo.remove(resource);
        }
        return isOpen;
    }

    boolean isTooLateFor(String resource) {
        return Posix.bootTime().toNanos() >= deadline(resource);
    }

    private long deadline(String resource) {
        var id = new ResourceId(resource);
        return Math.min(orders.deadline(id), expected.deadline(id));
    }

    private boolean isIn(Hold.Stage stage, String resource) {
        return hold(resource).filter(hold -> hold.stage() == stage).isPresent();
    }

    private Optional<Hold> hold(String resource) {
        return Optional.ofNullable(orders.holds().get(new ResourceId(resource)));
    }
}
