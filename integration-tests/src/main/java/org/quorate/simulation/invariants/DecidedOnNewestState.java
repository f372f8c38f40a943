package org.quorate.simulation.invariants;

import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.World;
import org.quorate.state.Command;

/** A transition never takes effect if a relevant entry was committed after the state it was computed from. */
public final class DecidedOnNewestState implements Invariant {

    @Override
    public void agreed(World world, Agreed entry) {
        if (entry.command() instanceof Command.AdoptTransition(var transition, var _)
                && entry.after().progress().transition().id() == transition.id()
                && entry.before().progress().transition().id() != transition.id()) {
            require(transition.basedOn() >= entry.before().position().relevant(),
                    () -> "transition " + transition.id() + " was computed from " + transition.basedOn()
                            + ", and entry " + entry.before().position().relevant() + " came after it");
        }
    }
}
