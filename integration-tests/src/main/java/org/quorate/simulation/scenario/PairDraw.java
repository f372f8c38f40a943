package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.Dice;

/**
 * Makes a drawn scenario one of two machines: mostly with a device, with times that fit a run, and no lost
 * disk.
 */
final class PairDraw {

    private static final List<NodeName> NODES = List.of(new NodeName("n1"), new NodeName("n2"));

    private final Dice dice;
    private final Scenario scenario;

    PairDraw(Dice dice, Scenario scenario) {
        this.dice = dice;
        this.scenario = scenario;
    }

    Scenario draw() {
        var troubles = new ArrayList<>(scenario.troubles());
        troubles.removeIf(PairDraw::takesADisk);
        for (int count = dice.below(3); count > 0; count--) {
            troubles.add(longOne());
        }
        var power = scenario.power();
        if (power.devices().isEmpty() && dice.chance(75)) {
            power = new FencingSetup(List.of(FencingDraw.FIRST_DEVICE), power.unguarded(),
                    power.unkillable());
        }
        if (!power.devices().isEmpty() && dice.chance(30)) {
            troubles.add(new Trouble.BadSwitch(when(), dice.millis(1000, 9000), power.devices().getFirst(),
                    dice.pick(List.of(Trouble.SwitchFault.values()))));
        }
        var cib = scenario.cib() == SimulatedCib.ONE && dice.chance(50)
                ? SimulatedCib.WITH_SHARED_ADDRESS
                : scenario.cib();
        return scenario.with(cib).with(power).with(times(scenario.graces()))
                .with(troubles.stream().sorted(Comparator.comparingLong(Trouble::at)).toList());
    }

    /** A majority of disks must survive a run, and that is both. */
    private static boolean takesADisk(Trouble trouble) {
        return trouble instanceof Trouble.WipedDisk || trouble instanceof Trouble.StaleDisk
                || trouble instanceof Trouble.VoterGoes || trouble instanceof Trouble.VoterReplaced;
    }

    /** A trouble that lasts long enough for a node to go on alone. */
    private Trouble longOne() {
        long length = dice.millis(1000, 7000);
        return switch (dice.below(5)) {
            case 0 -> new Trouble.PowerLoss(when(), length, dice.pick(NODES));
            case 1 -> new Trouble.Blackout(when(), length);
            case 2 -> new Trouble.DaemonStopped(when(), length, dice.pick(NODES));
            case 3 -> new Trouble.ConfirmedDead(when(), dice.millis(2200, 3000), dice.pick(NODES));
            default -> new Trouble.Leave(when(), dice.pick(NODES));
        };
    }

    private GraceSetup times(GraceSetup drawn) {
        var graces = dice.chance(80)
                ? drawn.with(GraceSetup.defaultGrace(dice.pick(List.of(0L, 300L, 1000L))))
                : drawn;
        if (dice.chance(80)) {
            graces = graces.with(GraceSetup.property("priority-fencing-delay", dice.below(3) + "s"));
        }
        return graces;
    }

    private long when() {
        return dice.between(Scenario.BOOT, scenario.calmFrom() - 1_000_000_000L);
    }
}
