package org.quorate.simulation.invariants;

import org.quorate.model.ResourceId;
import org.quorate.simulation.world.Harm;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Promise;
import org.quorate.state.ownership.OtherOwner;

/**
 * No stop or demotion is ended before its timeout while no other node may claim the resource, or one whose
 * stop waits behind it.
 */
public final class StopsAreNotCutShort implements Invariant {

    @Override
    public void harms(Machine machine, ResourceId resource, Harm harm) {
        if (harm == Harm.STOP_CUT && !machine.hasLostItsLog()) {
            require(machine.promises().isOver(resource, Promise::stops) || holdsUpAnother(machine, resource)
                    || machine.world().excuses().isGivenAway(machine, resource),
                    () -> "the stop of " + resource + " on " + machine + " is cut short; "
                            + machine.promises().describe(resource));
        }
    }

    /** Services stop in the reverse order of their family. */
    private static boolean holdsUpAnother(Machine machine, ResourceId resource) {
        var family = machine.world().cib().family(resource);
        return family.subList(0, family.indexOf(resource)).stream()
                .anyMatch(base -> machine.services().isActive(base)
                        && OtherOwner.isAnyElsewhere(machine.promises().applied(), base, machine.name())
                        && machine.promises().isOver(base, Promise::stops));
    }
}
