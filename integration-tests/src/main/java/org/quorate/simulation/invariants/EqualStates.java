package org.quorate.simulation.invariants;

import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.state.ClusterState;

/** Replicas that have applied the same index have equal states. */
public final class EqualStates implements Invariant {

    @Override
    public void applied(Machine machine, Agreed first, ClusterState after) {
        require(first.after().equals(after), () -> machine + " has a different state at index "
                + first.index());
    }
}
