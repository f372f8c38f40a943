package org.quorate.simulation;

import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Inheritance;

/**
 * Simulates the guardian. It polls its orders. When the deadline of a hold passes, it kills the daemon,
 * pauses or kills that resource, and goes on.
 */
final class SimulatedGuardian {

    /** Marks orders inherited from an earlier life. The current daemon is not killed for them. */
    private static final int NOBODY = 0;
    /** How late the guardian may wake up after a deadline, because of its clock's resolution. */
    private static final long LATE = 3_000_000L;
    /** The polling interval: the longest time until the guardian notices a new or earlier deadline. */
    private static final long WAIT = 50_000_000L;
    private static final long KILLING = 5_000_000L;

    private final Machine machine;
    private final World world;
    private final SimulatedWatchdog watchdog;
    /** The resources whose deadline in the current orders has been enforced. */
    private final Set<ResourceId> enforced = new HashSet<>();
    /** The holds that have expired, and whose resources are about to be paused or killed. */
    private final SortedMap<ResourceId, Hold> expired = new TreeMap<>();
    private GuardOrders orders = GuardOrders.NONE;
    private long deadline = Hold.NEVER;
    private int responsible = NOBODY;
    private long wakesBy;
    private long wakesAt = Hold.NEVER;
    private int wake;

    SimulatedGuardian(Machine machine) {
        this.machine = machine;
        this.world = machine.world();
        this.watchdog = new SimulatedWatchdog(machine);
    }

    GuardOrders orders() {
        return orders;
    }

    void instruct(GuardOrders next, int life) {
        if (!world.power().isGuarded(machine.name())) {
            return;
        }
        if (responsible == NOBODY) {
            collectExpired();
            enforce();
        }
        if (!next.holds().equals(orders.holds())) {
            world.trace().add(machine, () -> "guardian: " + HoldText.of(next, machine.clock()));
        }
        orders = next;
        responsible = life;
        enforced.clear();
        long before = deadline;
        deadline = nextDeadline();
        if (deadline < before) {
            wakesBy = world.agenda().now() + world.dice().between(0, WAIT);
        }
        schedule();
        watchdog.obey(next);
    }

    /** A new daemon inherits the orders, but is not killed for them. Passed deadlines are enforced first. */
    Inheritance inherit() {
        responsible = NOBODY;
        collectExpired();
        enforce();
        return new Inheritance.Listed(orders, machine.services().paused());
    }

    /** Clears the guardian's state on a power loss. */
    void forget() {
        orders = GuardOrders.NONE;
        deadline = Hold.NEVER;
        wakesAt = Hold.NEVER;
        wake++;
        enforced.clear();
        expired.clear();
        watchdog.obey(orders);
    }

    private long nextDeadline() {
        long next = Hold.NEVER;
        for (var held : orders.holds().entrySet()) {
            if (!enforced.contains(held.getKey())) {
                next = Math.min(next, held.getValue().guardianAt(orders.base()));
            }
        }
        return next;
    }

    private void schedule() {
        if (deadline == Hold.NEVER) {
            return;
        }
        long at = Math.max(machine.clock().worldAt(deadline), wakesBy);
        if (wakesAt <= at) {
            return;
        }
        int mine = ++wake;
        wakesAt = at;
        world.agenda().at(at + world.dice().between(0, LATE), () -> {
            if (mine == wake) {
                wakesAt = Hold.NEVER;
                look();
            }
        });
    }

    private void look() {
        if (machine.clock().boot() >= deadline) {
            collectExpired();
            world.trace().add(machine, () -> "guardian: the deadline of " + expired.keySet() + " has passed");
            world.happened(FaultEffect.GUARDIAN_KILLED);
            if (responsible != NOBODY && !world.seams().guardianSparesTheDaemon()) {
                machine.killDaemon(responsible);
            }
            world.agenda().in(world.dice().between(0, KILLING), this::enforce);
        }
        schedule();
    }

    private void collectExpired() {
        long now = machine.clock().boot();
        orders.holds().forEach((resource, hold) -> {
            if (now >= hold.guardianAt(orders.base()) && enforced.add(resource)) {
                expired.put(resource, hold);
            }
        });
        deadline = nextDeadline();
    }

    private void enforce() {
        while (!expired.isEmpty()) {
            var next = expired.pollFirstEntry();
            if (next.getValue().isToBePaused()) {
                machine.processes().pause(next.getKey());
            } else {
                machine.processes().kill(next.getKey());
            }
        }
    }
}
