package org.quorate.simulation.invariants;

import org.quorate.decision.Scheduler;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.World;
import org.quorate.state.ownership.TermsChanges;
import org.quorate.transition.Readiness;

/** After a completed transition the next one is empty, and an idle cluster writes nothing. */
public final class RestIsIdle implements Invariant {

    @Override
    public void atRest(World world) {
        var state = world.log().newest();
        require(Readiness.isComplete(state.progress()),
                () -> "the transition has not ended: " + state.progress());
        require(TermsChanges.awaited(state).isEmpty(),
                () -> TermsChanges.awaited(state) + " have not confirmed their terms");
        state.resources().forEach((resource, status) -> status.owners().forEach(owner -> require(
                owner.isLost() || owner.terms().newest().stream()
                        .allMatch(terms -> terms.takeoverWait().equals(owner.takeoverWait())),
                () -> "the terms of " + resource + " have not shrunk: " + owner)));
        require(world.log().quietSince() <= world.agenda().now() - 2_000_000_000L,
                () -> "an idle cluster writes: last at " + world.log().quietSince() / 1e9);
        var now = leader(world).clock().wall();
        var decision = Scheduler.schedule(state, now);
        require(!decision.isNeeded(state), () -> "the next transition is " + decision.transition());
    }

    /** The leader's wall clock decides what has expired. Other clocks may be an hour off. */
    private static Machine leader(World world) {
        return world.machines().stream().filter(Machine::leads).findFirst()
                .orElse(world.machines().getFirst());
    }
}
