package org.quorate.simulation.invariants;

import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Operator;
import org.quorate.simulation.world.World;
import org.quorate.state.ClusterState;

/** Every acknowledged configuration change is present in all later states. */
public final class AcknowledgedChangesStay implements Invariant {

    @Override
    public void agreed(World world, Agreed entry) {
        requireAll(world, entry.after());
    }

    @Override
    public void atRest(World world) {
        requireAll(world, world.log().newest());
    }

    private void requireAll(World world, ClusterState state) {
        world.operator().acknowledged().forEach((written, index) -> require(
                state.position().index() < index || Operator.has(state, written),
                () -> written + " was acknowledged at " + index + ", and the state at "
                        + state.position().index() + " does not have it"));
    }
}
