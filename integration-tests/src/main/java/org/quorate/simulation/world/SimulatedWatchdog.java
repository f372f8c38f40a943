package org.quorate.simulation.world;

import java.time.Duration;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.state.Guard;

/** Resets the machine if a resource that killing cannot end is still up at the reset time of its hold. */
public final class SimulatedWatchdog {

    /** The longest time from the guardian's last decision to feed the watchdog until the reset. */
    public static final Duration RESET_TAKES = Duration.ofMillis(2500);
    /** How much sooner the reset may come. */
    static final long EARLY = 1_500_000_000L;
    /** How often a paused machine's watchdog looks whether it runs again. */
    static final long WHILE_PAUSED = 100_000_000L;

    private final Machine machine;
    private GuardOrders orders = GuardOrders.NONE;
    private long early;
    private long wakesAt = Hold.NEVER;
    private int wake;

    SimulatedWatchdog(Machine machine) {
        this.machine = machine;
    }

    void obey(GuardOrders next) {
        if (!machine.world().graces().hasWatchdog(machine.name())) {
            return;
        }
        if (orders.holds().isEmpty()) {
            early = machine.world().dice().chance(50) ? 0 : machine.world().dice().between(0, EARLY);
        }
        orders = next;
        look();
    }

    private void look() {
        long now = machine.clock().boot();
        long next = Hold.NEVER;
        for (var held : orders.holds().entrySet()) {
            long reset = held.getValue().resetAt(orders.base());
            if (held.getValue().guard() != Guard.WATCHDOG || reset == Hold.NEVER) {
                continue;
            }
            if (now < reset - early) {
                next = Math.min(next, reset - early);
            } else if (machine.isPaused()) {
                next = Math.min(next, now + WHILE_PAUSED);
            } else if (machine.processes().wouldOutlastKilling(held.getKey())) {
                machine.world().harms(machine, held.getKey(), Harm.RESET);
                machine.reset();
                return;
            }
        }
        if (next < wakesAt) {
            wakeAt(next);
        }
    }

    private void wakeAt(long boot) {
        int mine = ++wake;
        wakesAt = boot;
        machine.world().agenda().at(machine.clock().worldAt(boot), () -> {
            if (mine == wake) {
                wakesAt = Hold.NEVER;
                look();
            }
        });
    }
}
