package org.quorate.simulation.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.Dice;

/** Gives a drawn scenario a witness, watchdogs, and troubles that last long enough for a poison pill. */
public record WitnessDraw(Dice dice, Scenario drawn) {

    private static final Duration CHAOS = Duration.ofSeconds(30);

    public static Scenario of(Scenario drawn) {
        return new WitnessDraw(Dice.of(~drawn.seed() * 67), drawn).draw();
    }

    /** The scenario with that witness as its first device, and a watchdog on every node. */
    public static Scenario with(Scenario scenario, WitnessKind kind, List<ResourceId> others) {
        var graces = scenario.graces();
        var machines = new TreeSet<>(scenario.shape().machines().keySet());
        machines.addAll(scenario.spares());
        return scenario
                .with(new FencingSetup(Stream.concat(Stream.of(kind.device()), others.stream()).toList(),
                        new TreeSet<>(), new TreeSet<>(List.of(SimulatedCib.DB))))
                .with(new GraceSetup(GraceSetup.Release.NEWEST, machines, graces.unpausing(),
                        graces.options()))
                .lasting(CHAOS);
    }

    private Scenario draw() {
        var kind = dice.pick(List.of(WitnessKind.values()));
        var nodes = drawn.shape().machines().keySet().stream().filter(node -> node.value().startsWith("n"))
                .toList();
        var troubles = new ArrayList<>(drawn.troubles());
        troubles.removeIf(Trouble.Upgrade.class::isInstance);
        for (int count = 1 + dice.below(2); count > 0; count--) {
            troubles.add(longOne(dice.pick(nodes)));
        }
        for (int count = dice.below(4); count > 0; count--) {
            troubles.add(new Trouble.BadWitness(when(), dice.millis(500, 15_000),
                    dice.chance(40) ? nodes : List.of(dice.pick(nodes)), dice.below(kind.copies()),
                    dice.pick(List.of(Trouble.SwitchFault.values()))));
        }
        return with(drawn, kind, dice.chance(20) ? drawn.power().devices() : List.of())
                .with(troubles.stream().sorted(Comparator.comparingLong(Trouble::at)).toList());
    }

    private Trouble longOne(NodeName node) {
        long length = dice.millis(3000, 22_000);
        return switch (dice.below(5)) {
            case 0 -> new Trouble.PowerLoss(when(), length, node);
            case 1 -> new Trouble.Blackout(when(), length);
            case 2 -> new Trouble.DaemonStopped(when(), length, node);
            default -> new Trouble.Strike(when(), length, Trouble.Target.ACTIVE, Trouble.Reaction.CUT);
        };
    }

    private long when() {
        return Scenario.BOOT + dice.millis(0, CHAOS.toMillis() / 2);
    }
}
