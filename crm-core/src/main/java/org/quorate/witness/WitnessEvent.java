package org.quorate.witness;

import org.quorate.decision.fencing.WitnessOrder;

/** An input of the {@link WitnessController}. */
public sealed interface WitnessEvent {

    /** The state or the lease has changed, or time has passed. */
    record Looked() implements WitnessEvent {}

    record Found(WitnessReading reading) implements WitnessEvent {}

    /** A write has ended, or was given up on. It may still land later. */
    record Wrote() implements WitnessEvent {}

    /** The refusal says why the watchdog is not armed, and is empty if it is. */
    record Armed(String refusal) implements WitnessEvent {}

    /** Fence a node. This ends an earlier attempt against it. */
    record Ordered(long ticket, WitnessOrder order) implements WitnessEvent {}

    record Cancelled(long ticket) implements WitnessEvent {}

    /** A majority has confirmed the question of that attempt. */
    record Cleared(long ticket) implements WitnessEvent {}
}
