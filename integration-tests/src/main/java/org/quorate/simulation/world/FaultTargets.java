package org.quorate.simulation.world;

import java.util.Optional;
import org.quorate.simulation.scenario.Trouble;

/** Finds the machine that has a role when a fault begins. */
final class FaultTargets {

    private final World world;

    FaultTargets(World world) {
        this.world = world;
    }

    Optional<Machine> partner(Machine of) {
        return world.machines().stream()
                .filter(machine -> machine != of && !machine.leads()
                        && world.voters().contains(machine.name()))
                .findFirst();
    }

    Optional<Machine> target(Trouble.Target target) {
        if (target == Trouble.Target.PARTNER) {
            return target(Trouble.Target.ACTIVE).flatMap(this::partner);
        }
        return world.machines().stream().filter(machine -> switch (target) {
            case ACTIVE -> !machine.services().owned().isEmpty();
            case LEADER -> machine.leads();
            case PARTNER -> false;
            case IDLE -> machine.services().owned().isEmpty() && machine.daemon() != null;
        }).findFirst();
    }
}
