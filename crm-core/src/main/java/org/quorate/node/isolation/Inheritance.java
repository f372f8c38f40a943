package org.quorate.node.isolation;

import java.util.Set;
import org.quorate.model.ResourceId;
import org.quorate.state.Frozen;

/**
 * What the previous daemon left in the run folder. The guardian enforces it until it gets new orders.
 *
 * @param orders the last orders of the previous daemon
 * @param paused the resources that have a record of a pause, by that daemon or by the guardian
 */
public record Inheritance(GuardOrders orders, Set<ResourceId> paused) {

    public static final Inheritance NOTHING = new Inheritance(GuardOrders.NONE, Set.of());

    public Inheritance {
        paused = Frozen.of(paused);
    }
}
