package org.quorate.simulation.invariants;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.World;

/** A frozen process never wakes after another node has run the resource. Its memory would be out of date. */
public final class ThawedOnlyIfUnclaimed implements Invariant {

    /** The nodes on which a resource was frozen while it ran elsewhere. */
    private final Map<ResourceId, Set<NodeName>> outdated = new HashMap<>();
    private long seen = -1;

    @Override
    public void afterStep(World world) {
        if (world.changes() == seen) {
            return;
        }
        seen = world.changes();
        outdated.forEach((resource, nodes) -> nodes
                .removeIf(node -> !world.machine(node).services().isFrozen(resource)));
        for (var machine : world.machines()) {
            for (var resource : machine.services().paused()) {
                if (machine.services().isFrozen(resource) && world.machines().stream()
                        .anyMatch(other -> other.services().isHealthy(resource)
                                && other.services().owned().containsKey(resource))) {
                    outdated.computeIfAbsent(resource, _ -> new HashSet<>()).add(machine.name());
                }
            }
        }
    }

    @Override
    public void thaws(Machine machine, ResourceId resource) {
        require(!outdated.getOrDefault(resource, Set.of()).contains(machine.name()),
                () -> resource + " wakes on " + machine
                        + ", and another node has run it since it was frozen");
    }
}
