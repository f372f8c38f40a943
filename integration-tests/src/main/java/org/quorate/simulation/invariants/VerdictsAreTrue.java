package org.quorate.simulation.invariants;

import org.quorate.simulation.scenario.WitnessKind;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.World;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.witness.Duty;

/**
 * A boot that the log calls fenced by the witness has ended. And without a verdict no machine is reset that
 * has its lease, or has left.
 */
public final class VerdictsAreTrue implements Invariant {

    @Override
    public void agreed(World world, Agreed entry) {
        var fencings = entry.after().fencings();
        if (entry.before().fencings().containsAll(fencings) || WitnessKind.among(world.power().devices())
                .filter(kind -> kind.device().value().equals(fencings.getLast().how())).isEmpty()) {
            return;
        }
        var target = world.machine(fencings.getLast().target());
        var status = entry.after().nodes().get(target.name());
        require(status == null || status.presence() != Presence.FENCED
                || !status.traits().boot().equals(target.currentBoot()),
                () -> target + " counts as fenced, and runs on");
    }

    @Override
    public void starves(Machine machine, Duty duty) {
        var world = machine.world();
        var status = world.log().newest().nodes().get(machine.name());
        require(duty.isCondemned() || machine.longestLease().confirmedUntil() < world.agenda().now()
                || machine.daemon() == null, () -> machine + " is reset while it has its lease");
        require(duty.isCondemned() || status == null || status.presence() != Presence.LEFT,
                () -> machine + " is reset after it has left");
    }
}
