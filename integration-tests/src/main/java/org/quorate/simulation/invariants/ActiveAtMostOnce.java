package org.quorate.simulation.invariants;

import java.util.TreeMap;
import org.quorate.model.ResourceId;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Services.Truth;
import org.quorate.simulation.world.World;

/** An at-most-one resource is really active, or promoted, on at most one machine. */
public final class ActiveAtMostOnce implements Invariant {

    private long seen = -1;

    @Override
    public void afterStep(World world) {
        long changes = world.changes();
        if (changes == seen) {
            return;
        }
        seen = changes;
        var where = new TreeMap<ResourceId, Machine>();
        for (var machine : world.machines()) {
            requireOneInstance(machine);
            machine.services().owned().forEach((resource, truth) -> {
                if (truth != Truth.DENIED) {
                    var other = where.put(resource, machine);
                    require(other == null, () -> resource + " is active on " + other + " and on " + machine);
                }
            });
        }
    }

    private void requireOneInstance(Machine machine) {
        var promoted = machine.services().promoted().stream()
                .filter(resource -> machine.services().active().get(resource) != Truth.DENIED).toList();
        require(promoted.size() <= 1, () -> promoted + " are promoted on " + machine);
    }
}
