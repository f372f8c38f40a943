package org.quorate.simulation.invariants;

import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.World;
import org.quorate.state.Command;
import org.quorate.state.InFlight;
import org.quorate.state.apply.Apply;

/**
 * The log adopts a plan that was computed from its very last state. Otherwise the DC and the log disagree on
 * a rule, and no other decision of that plan takes effect either. The exception is a result that has reached
 * the log before that of the action which it waited for: the missing one is on its way, and ends the refusal.
 */
public final class PlansAreAdopted implements Invariant {

    @Override
    public void agreed(World world, Agreed entry) {
        var before = entry.before();
        if (entry.command() instanceof Command.AdoptTransition(var transition, var _)
                && transition.basedOn() == before.position().index()
                && InFlight.overtaken(before.progress(), transition).isEmpty()) {
            require(entry.after().progress().transition().id() == transition.id(),
                    () -> "transition " + transition.id() + " has the outcome "
                            + Apply.apply(before, entry.index(), entry.command()).outcome());
        }
    }
}
