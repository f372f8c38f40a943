package org.quorate.membership.lease;

import java.util.List;

/**
 * The result of one event.
 *
 * @param effects to be performed in this order
 * @param wakeAt the latest time for the next {@link HeartbeatEvent.Tick}, in boottime nanoseconds
 */
public record Step(HeartbeatState state, List<HeartbeatEffect> effects, long wakeAt) {

    public Step {
        effects = List.copyOf(effects);
    }
}
