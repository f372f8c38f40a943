package org.quorate.simulation;

import org.quorate.model.ResourceId;

/** No stop or demotion is ended before its timeout while no other node may claim the resource. */
final class StopsAreNotCutShort implements Invariant {

    @Override
    public void harms(Machine machine, ResourceId resource, Harm harm) {
        if (harm == Harm.STOP_CUT && !machine.hasLostItsLog()) {
            require(machine.promises().isOver(resource, Promise::stops)
                    || machine.world().excuses().isGivenAway(machine, resource),
                    () -> "the stop of " + resource + " on " + machine + " is cut short; "
                            + machine.promises().describe(resource));
        }
    }
}
