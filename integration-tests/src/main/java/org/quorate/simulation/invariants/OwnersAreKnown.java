package org.quorate.simulation.invariants;

import java.util.stream.Stream;
import org.quorate.model.ResourceId;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Services.Truth;
import org.quorate.simulation.world.World;
import org.quorate.state.PossibleOwner;
import org.quorate.state.work.Work;

/**
 * A machine on which an at-most-one resource is active or promoted is a possible owner in the committed
 * state. The source of a migration does not count as a target, because no other target waits for one.
 */
public final class OwnersAreKnown implements Invariant {

    private long changes = -1;
    private long index = -1;

    @Override
    public void agreed(World world, Agreed entry) {
        var progress = entry.after().progress();
        for (var action : progress.transition().actions()) {
            if (action.work() instanceof Work.Run run && run.task() == Work.Task.MIGRATE_TO
                    && !progress.hasEnded(action)) {
                require(entry.after().resource(run.resource()).owners().stream()
                        .noneMatch(owner -> owner.is(run.node(), run.incarnation()) && owner.isArriving()),
                        () -> run.resource() + " migrates from " + run.node() + ", which is a target");
            }
        }
    }

    @Override
    public void afterStep(World world) {
        if (world.changes() == changes && world.log().newestIndex() == index) {
            return;
        }
        changes = world.changes();
        index = world.log().newestIndex();
        for (var machine : world.machines()) {
            machine.services().owned().forEach((resource, truth) -> require(
                    truth == Truth.DENIED || owners(world, machine, resource)
                            .anyMatch(owner -> owner.node().equals(machine.name())),
                    () -> resource + " is active on " + machine + ", and the log at " + index
                            + " does not have it as a possible owner: "
                            + owners(world, machine, resource).toList()));
        }
    }

    /** For a unique clone, the possible owners of the promoted instance's promotion. */
    private static Stream<PossibleOwner> owners(World world, Machine machine, ResourceId resource) {
        var instance = machine.services().promoted().stream()
                .filter(promoted -> promoted.isInstance() && promoted.resource().equals(resource)
                        && machine.services().active().get(promoted) != Truth.DENIED)
                .findFirst();
        return instance.isEmpty()
                ? world.log().newest().resource(resource).owners().stream()
                : world.log().newest().resource(instance.get()).owners().stream()
                        .filter(owner -> owner.promotion().isPresent());
    }
}
