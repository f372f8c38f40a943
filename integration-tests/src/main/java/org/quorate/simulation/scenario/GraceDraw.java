package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.simulation.environment.AgentBehaviour;
import org.quorate.simulation.environment.Dice;
import org.quorate.simulation.scenario.GraceSetup.Release;
import org.quorate.simulation.scenario.Trouble.Act;

/** Adds a random {@link GraceSetup} to a scenario, and the hiccups and planned work that graces are for. */
final class GraceDraw {

    private static final int UPGRADED_PERCENT = 10;
    /** So many runs have no other troubles, so that nothing excuses harm. */
    private static final int ONLY_HICCUPS_PERCENT = 15;
    private static final List<Long> LENGTHS = List.of(200L, 400L, 700L, 1500L, 3000L, 6000L);
    private static final List<Act> TERMS = List.of(Act.LONG_GRACE, Act.SHORT_GRACE, Act.NO_GRACE,
            Act.STOP_ON_LEASE_LOSS, Act.PAUSE_ON_LEASE_LOSS);

    private final Dice dice;
    private final Scenario scenario;
    private final List<NodeName> voters;
    private final List<NodeName> nodes;
    private final List<Trouble> troubles = new ArrayList<>();

    GraceDraw(Dice dice, Scenario scenario) {
        this.dice = dice;
        this.scenario = scenario;
        this.voters = List.copyOf(scenario.shape().machines().keySet());
        this.nodes = voters.stream().filter(node -> node.value().startsWith("n")).toList();
    }

    Scenario draw() {
        var release = dice.below(100) < UPGRADED_PERCENT ? Release.LAST : Release.NEWEST;
        if (release == Release.LAST) {
            troubles.add(new Trouble.Upgrade(Scenario.BOOT + dice.millis(0, 2000)));
        }
        boolean onlyHiccups = dice.chance(ONLY_HICCUPS_PERCENT);
        if (!onlyHiccups) {
            troubles.addAll(scenario.troubles());
        }
        for (int count = onlyHiccups ? 1 + dice.below(3) : dice.below(3); count > 0; count--) {
            hiccup(when());
        }
        if (dice.chance(45)) {
            plannedWork(when());
        }
        troubles.removeIf(trouble -> trouble.at() >= scenario.calmFrom()
                && !scenario.troubles().contains(trouble));
        return scenario.with(setUp(release))
                .with(troubles.stream().sorted(Comparator.comparingLong(Trouble::at)).toList());
    }

    /** The scenario's troubles, and moves shortly before or after some of them. */
    static List<Trouble> withMoves(Dice dice, Scenario scenario) {
        var draw = new GraceDraw(dice, scenario);
        draw.troubles.addAll(scenario.troubles());
        for (int count = 1 + dice.below(3); count > 0; count--) {
            long near = scenario.troubles().isEmpty() ? draw.when() : dice.pick(scenario.troubles()).at();
            draw.operate(Math.clamp(near + dice.millis(-120, 40), Scenario.BOOT,
                    scenario.calmFrom()), Act.MOVE);
        }
        return draw.troubles.stream().sorted(Comparator.comparingLong(Trouble::at)).toList();
    }

    private GraceSetup setUp(Release release) {
        var watchdogs = new TreeSet<NodeName>();
        if (!scenario.power().unkillable().isEmpty() && dice.chance(40)) {
            nodes.stream().filter(node -> scenario.power().isGuarded(node) && dice.chance(85))
                    .forEach(watchdogs::add);
        }
        var unpausing = new TreeSet<NodeName>();
        if (dice.chance(20)) {
            nodes.stream().filter(_ -> dice.chance(50)).forEach(unpausing::add);
        }
        var options = new ArrayList<ConfigurationEdit>();
        if (dice.chance(scenario.power().equals(FencingSetup.NONE) ? 20 : 65)) {
            options.add(GraceSetup.defaultGrace(dice.pick(List.of(0L, 300L, 1000L, 2000L))));
        }
        if (dice.chance(20)) {
            options.add(
                    new ConfigurationEdit.SetMeta(SimulatedCib.DB, "grace", dice.between(1, 3000) + "ms"));
        }
        if (dice.chance(15)) {
            options.add(new ConfigurationEdit.SetMeta(SimulatedCib.DB, "on-lease-loss", "stop"));
        }
        if (dice.chance(35)) {
            options.add(GraceSetup.quorumGrace(dice.between(2000, 6000)));
        }
        return new GraceSetup(release, watchdogs, unpausing, options);
    }

    private void hiccup(long at) {
        troubles.add(switch (dice.below(6)) {
            case 0, 1 -> new Trouble.Blackout(at, length());
            case 2 -> new Trouble.StalledDisk(at, length(), dice.pick(voters));
            default -> new Trouble.Strike(at, length(), Trouble.Target.ACTIVE, dice.pick(
                    List.of(Trouble.Reaction.CUT, Trouble.Reaction.STOP_DAEMON,
                            Trouble.Reaction.RESTART_DAEMON, Trouble.Reaction.LOST_WITH_A_LEASE)));
        });
    }

    private void plannedWork(long at) {
        switch (dice.below(5)) {
            case 0 -> maintenance(at);
            case 1 -> {
                operate(at, dice.pick(TERMS));
                hiccup(at + dice.millis(0, 300));
                operate(at + dice.millis(0, 1500), dice.pick(TERMS));
            }
            case 2 -> {
                if (dice.chance(60)) {
                    nodes.forEach(node -> troubles
                            .add(new Trouble.BadAgents(at, 3_000_000_000L, node,
                                    AgentBehaviour.Defect.SLOW)));
                }
                troubles.add(new Trouble.AllShutDown(at, length()));
            }
            case 3 -> {
                int away = dice.below(voters.size());
                troubles.add(new Trouble.PowerLoss(at, dice.millis(4000, 7000), voters.get(away)));
                troubles.add(new Trouble.Restart(at + dice.millis(1000, 2500),
                        voters.get((away + 1 + dice.below(voters.size() - 1)) % voters.size())));
            }
            default -> {
                if (dice.chance(50)) {
                    maintenance(at);
                } else {
                    troubles.add(new Trouble.Restart(at, dice.pick(voters)));
                }
            }
        }
    }

    private void maintenance(long at) {
        boolean isOfAll = dice.chance(50);
        long end = at + dice.millis(300, 4000);
        operate(at, isOfAll ? Act.MAINTAIN : Act.UNMANAGE);
        if (dice.chance(40)) {
            troubles.add(new Trouble.RestartedByHand(at + dice.millis(100, 300)));
        }
        operate(end, isOfAll ? Act.END_MAINTENANCE : Act.MANAGE);
        hiccup(dice.chance(50) ? dice.between(at, end) : end + dice.millis(0, 200));
    }

    private void operate(long at, Act act) {
        troubles.add(new Trouble.Operation(at, act, dice.pick(nodes)));
    }

    private long when() {
        return dice.between(Scenario.BOOT, scenario.calmFrom() - 1_000_000_000L);
    }

    private long length() {
        return dice.pick(LENGTHS) * 1_000_000 + dice.millis(0, 50);
    }
}
