package org.quorate.simulation.world;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Inheritance;
import org.quorate.simulation.environment.FaultEffect;

/**
 * Simulates the guardian. It polls its orders. When the deadline of a hold comes, it closes that resource,
 * pauses or kills it, and goes on. On some machines it has so much to do that it begins earlier.
 */
final class SimulatedGuardian {

    /** How late the guardian may wake up after a deadline, because of its clock's resolution. */
    private static final long LATE = 3_000_000L;
    /** The polling interval: the longest time until the guardian notices a new or earlier deadline. */
    private static final long WAIT = 50_000_000L;
    private static final long KILLING = 5_000_000L;

    private static final long LEAD_IN_BUDGET = 100_000_000L;

    /** How much earlier than a deadline the machines' guardians want to begin. */
    private static final long[] LEADS = {0, 0, LEAD_IN_BUDGET, 1_000_000_000L};

    private final Machine machine;
    private final World world;
    private final SimulatedWatchdog watchdog;
    /** The deadlines of the current orders that have been enforced. */
    private final Map<ResourceId, Long> enforced = new HashMap<>();
    /** The holds that have expired, and whose resources are about to be paused or killed. */
    private final SortedMap<ResourceId, Consumer<ResourceId>> expired = new TreeMap<>();
    private final SimulatedClosings closings = new SimulatedClosings(this::enforce, this::orders);
    private GuardOrders orders = GuardOrders.NONE;
    private long deadline = Hold.NEVER;
    private boolean areOrdersInherited = true;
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

    SimulatedClosings closings() {
        return closings;
    }

    void instruct(GuardOrders next) {
        if (!world.power().isGuarded(machine.name())) {
            return;
        }
        if (areOrdersInherited) {
            collectExpired(machine.clock().boot());
            enforce();
        }
        if (!next.holds().equals(orders.holds())) {
            world.trace().add(machine, () -> "guardian: " + HoldText.of(next, machine.clock()));
        }
        orders = next;
        areOrdersInherited = false;
        enforced.entrySet().removeIf(done -> next.deadline(done.getKey()) != done.getValue());
        long before = deadline;
        deadline = nextDeadline();
        if (deadline < before) {
            wakesBy = world.agenda().now() + world.dice().between(0, WAIT);
        }
        schedule();
        watchdog.obey(next);
    }

    /** A new daemon inherits the orders, and opens what was closed. Passed deadlines are enforced first. */
    Inheritance inherit() {
        areOrdersInherited = true;
        enforce();
        closings.forget();
        collectExpired(machine.clock().boot());
        enforce();
        return new Inheritance(orders, machine.services().paused());
    }

    /** Clears the guardian's state on a power loss. */
    void forget() {
        orders = GuardOrders.NONE;
        deadline = Hold.NEVER;
        wakesAt = Hold.NEVER;
        wake++;
        enforced.clear();
        expired.clear();
        closings.forget();
        watchdog.obey(orders);
    }

    private long nextDeadline() {
        long next = Hold.NEVER;
        for (var held : orders.holds().entrySet()) {
            if (!enforced.containsKey(held.getKey())) {
                next = Math.min(next, held.getValue().guardianAt(orders.base()));
            }
        }
        return next == Hold.NEVER ? next : next - lead();
    }

    private long needs() {
        return LEADS[Math.floorMod(world.seed() + machine.name().value().hashCode(), LEADS.length)];
    }

    /**
     * What it takes out of the time to stop. A real node gets that back as an allowance, once it can ask the
     * log. A simulated one never asks.
     */
    long beyondBudget() {
        return Math.max(0, needs() - LEAD_IN_BUDGET);
    }

    /** It never begins before a node would give a resource up by itself. */
    private long lead() {
        long lead = needs();
        for (var hold : orders.holds().values()) {
            if (hold.guardianOffset() != Hold.NEVER) {
                lead = Math.min(lead, hold.offsets().guardian() - hold.offsets().release());
            }
        }
        return lead;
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
            collectExpired(machine.clock().boot() + lead());
            world.trace().add(machine, () -> "guardian: the deadline of " + expired.keySet() + " has passed");
            world.happened(FaultEffect.GUARDIAN_KILLED);
            world.agenda().in(world.dice().between(0, KILLING), this::enforce);
        }
        schedule();
    }

    private void collectExpired(long until) {
        orders.holds().forEach((resource, hold) -> {
            long due = hold.guardianAt(orders.base());
            if (until >= due && enforced.putIfAbsent(resource, due) == null) {
                boolean isKilledAlready = closings.has(resource) && !expired.containsKey(resource)
                        && !machine.services().isPaused(resource);
                expired.put(resource, hold.isToBePaused() && !isKilledAlready
                        ? machine.processes()::pause
                        : machine.processes()::kill);
                closings.close(resource, due);
            }
        });
        deadline = nextDeadline();
    }

    private void enforce() {
        while (!expired.isEmpty()) {
            var next = expired.pollFirstEntry();
            next.getValue().accept(next.getKey());
        }
    }
}
