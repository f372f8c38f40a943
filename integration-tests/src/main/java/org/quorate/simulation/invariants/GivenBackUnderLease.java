package org.quorate.simulation.invariants;

import java.util.List;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.World;
import org.quorate.state.Command;
import org.quorate.state.PossibleOwner;

/**
 * A resource passes from one incarnation of a node to a later one only if that has had a lease. A takeover
 * counts from the lease of the owner in the log, so it would not wait for one that never had any.
 */
public final class GivenBackUnderLease implements Invariant {

    @Override
    public void agreed(World world, Agreed entry) {
        if (entry.command() instanceof Command.AdoptTransition) {
            return;
        }
        entry.after().resources().forEach((resource, status) -> {
            var before = entry.before().resource(resource).owners();
            for (var owner : status.owners()) {
                require(!isHeir(owner, before)
                        || world.machine(owner.node()).longestLease().wasHeldBy(owner.incarnation()),
                        () -> resource + " is given back to " + owner.node() + ", whose incarnation "
                                + owner.incarnation() + " has never had a lease");
            }
        });
    }

    private static boolean isHeir(PossibleOwner owner, List<PossibleOwner> before) {
        return before.stream().anyMatch(earlier -> earlier.node().equals(owner.node()))
                && before.stream().noneMatch(earlier -> earlier.is(owner.node(), owner.incarnation()));
    }
}
