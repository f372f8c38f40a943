package org.quorate.simulation.world;

import java.util.stream.Collectors;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.simulation.environment.LocalClock;

/** Describes the guardian's orders for the trace, with deadlines in true time. */
final class HoldText {

    private HoldText() {}

    static String of(GuardOrders orders, LocalClock clock) {
        return orders.holds().entrySet().stream()
                .map(held -> held.getKey() + " " + of(held.getValue(), orders.base(), clock))
                .collect(Collectors.joining("; ", "holds ", ""));
    }

    private static String of(Hold hold, long base, LocalClock clock) {
        return hold.guard() + " " + hold.holding() + " " + hold.stage()
                + (hold.isHeldOver() ? " held over" : "")
                + time(" release ", hold.at(base, hold.offsets().release()), clock)
                + time(" guardian ", hold.guardianAt(base), clock)
                + time(" reset ", hold.resetAt(base), clock);
    }

    private static String time(String what, long boot, LocalClock clock) {
        return boot == Hold.NEVER ? "" : what + Math.round(clock.worldAt(boot) / 1e6) / 1e3;
    }
}
