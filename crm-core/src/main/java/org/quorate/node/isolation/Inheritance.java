package org.quorate.node.isolation;

import java.util.Set;
import org.quorate.model.ResourceId;
import org.quorate.state.Frozen;

/** What the previous daemon left in the run folder. The guardian enforces it until it gets new orders. */
public sealed interface Inheritance {

    Inheritance NOTHING = new Listed(GuardOrders.NONE, Set.of());

    /**
     * The last orders of the previous daemon.
     *
     * @param paused the resources that have a record of a pause, by that daemon or by the guardian
     */
    record Listed(GuardOrders orders, Set<ResourceId> paused) implements Inheritance {

        public Listed {
            paused = Frozen.of(paused);
        }
    }

    /**
     * The daemon of an earlier release left one deadline for all its at-most-one resources.
     *
     * @param deadline in nanoseconds on CLOCK_BOOTTIME; it had not passed when this daemon started
     */
    record Unlisted(long deadline) implements Inheritance {}
}
