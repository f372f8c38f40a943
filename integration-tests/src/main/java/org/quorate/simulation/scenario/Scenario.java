package org.quorate.simulation.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.simulation.environment.Dice;

/**
 * Everything that is chosen before a simulation starts.
 *
 * @param seed the seed of all random choices during the run
 * @param ppm the drift of each machine's clock
 * @param chaos the length of the fault phase
 * @param power the fencing set-up
 */
public record Scenario(long seed, ClusterShape shape, SimulatedCib cib, SortedMap<NodeName, Long> ppm,
        Duration chaos, GraceSetup graces,
        List<Trouble> troubles, FencingSetup power) {

    /** The fault-free time at the start, in nanoseconds. */
    public static final long BOOT = 3_000_000_000L;
    /** Clocks drift by at most 1 %, the bound that the takeover margin is designed for. */
    public static final long DRIFT_BOUND = 10_000;

    private static final int PROMOTABLES_PERCENT = 40;
    private static final int MIGRATING_PERCENT = 25;
    private static final int INSTANCES_PERCENT = 25;
    private static final int SLOW_DECISIONS_PERCENT = 20;

    public Scenario {
        troubles = List.copyOf(troubles);
    }

    public static Scenario draw(long seed, ClusterShape shape) {
        return draw(seed, shape, DRIFT_BOUND);
    }

    static Scenario draw(long seed, ClusterShape shape, long drift) {
        var scenario = new GraceDraw(Dice.of(~seed * 53 + shape.machines().size()),
                withDefaultGraces(seed, shape, drift)).draw();
        return shape == ClusterShape.TWO ? new PairDraw(Dice.of(~seed * 61), scenario).draw() : scenario;
    }

    /** Like {@link #draw}, but without the set-ups and troubles of {@link GraceDraw}. */
    public static Scenario withDefaultGraces(long seed, ClusterShape shape, long drift) {
        var scenario = withQuickDecisions(seed, shape, drift);
        var dice = Dice.of(~seed * 47 + shape.machines().size());
        if (!dice.chance(SLOW_DECISIONS_PERCENT)) {
            return scenario;
        }
        var troubles = new ArrayList<>(scenario.troubles());
        troubles.addFirst(new Trouble.SlowDecisions(Duration.ofSeconds(3).toNanos(),
                scenario.chaos().toNanos(), dice.millis(20, 1500)));
        return scenario.with(troubles);
    }

    /** Like {@link #draw}, but without slow decisions of the DC. */
    private static Scenario withQuickDecisions(long seed, ClusterShape shape, long drift) {
        var scenario = withoutMigration(seed, shape, drift);
        var dice = Dice.of(~seed * 43 + shape.machines().size());
        if (SimulatedCib.PROMOTABLES.contains(scenario.cib())) {
            return dice.chance(INSTANCES_PERCENT) ? scenario.with(SimulatedCib.INSTANCES) : scenario;
        }
        return SimulatedCib.PLAIN.contains(scenario.cib()) && dice.chance(MIGRATING_PERCENT)
                ? scenario.with(SimulatedCib.MIGRATING)
                : scenario;
    }

    /** Like {@link #draw}, but without live migration. */
    public static Scenario withoutMigration(long seed, ClusterShape shape, long drift) {
        var scenario = withoutFencing(seed, shape, drift);
        var dice = Dice.of(~seed * 41 + shape.machines().size());
        var promoting = dice.chance(PROMOTABLES_PERCENT)
                ? scenario.with(dice.pick(SimulatedCib.PROMOTABLES))
                : scenario;
        return new FencingDraw(Dice.of(~seed * 37 + shape.machines().size()), promoting).draw();
    }

    /** Like {@link #draw}, but nothing needs fencing, and nothing is promoted. */
    public static Scenario withoutFencing(long seed, ClusterShape shape, long drift) {
        var scenario = withFixedVoters(seed, shape, drift);
        var later = new TroubleDraw(Dice.of(~seed * 31 + shape.machines().size()), shape,
                Duration.ofSeconds(3), scenario.chaos());
        return scenario.with(later.drawVoters(scenario.troubles()));
    }

    /** Like {@link #draw}, but without voter changes and snapshots. */
    public static Scenario withFixedVoters(long seed, ClusterShape shape, long drift) {
        var dice = Dice.of(seed * 31 + shape.word().length() * 7L + shape.machines().size());
        var ppm = new TreeMap<NodeName, Long>();
        shape.machines().keySet()
                .forEach(node -> ppm.put(node,
                        dice.chance(70) ? extreme(dice, drift) : dice.between(-drift, drift)));
        var cib = dice.pick(SimulatedCib.PLAIN);
        var chaos = Duration.ofSeconds(dice.between(4, 14));
        var troubles = new TroubleDraw(dice.split(), shape, Duration.ofSeconds(3), chaos).draw();
        return new Scenario(dice.seed(), shape, cib, ppm, chaos, GraceSetup.DEFAULT, troubles,
                FencingSetup.NONE);
    }

    /** The machines that join later, when a trouble adds them as voters. */
    public List<NodeName> spares() {
        return troubles.stream().filter(Trouble.VoterComes.class::isInstance)
                .map(trouble -> ((Trouble.VoterComes) trouble).node())
                .filter(node -> !shape.machines().containsKey(node)).distinct().toList();
    }

    /** A scenario whose only troubles are one story, with details drawn from the seed. */
    public static Scenario directed(long seed, ClusterShape shape, ScriptedTroubles.Story story) {
        return directed(seed, shape, story, DRIFT_BOUND);
    }

    public static Scenario directed(long seed, ClusterShape shape, ScriptedTroubles.Story story, long drift) {
        var drawn = withoutFencing(seed, shape, drift).lasting(Duration.ofSeconds(8))
                .with(story.power());
        var from = Duration.ofSeconds(3);
        var plots = new ScriptedTroubles(Dice.of(seed * 31 + story.name().length()), from.toNanos(),
                from.plus(drawn.chaos()).toNanos());
        return drawn.with(plots.plot(story, from.plusMillis(500).toNanos()));
    }

    /** This scenario with live migration. */
    public Scenario migrating() {
        return with(SimulatedCib.MIGRATING).with(GraceDraw.withMoves(Dice.of(~seed * 59), this));
    }

    public Scenario with(SimulatedCib other) {
        return new Scenario(seed, shape, other, ppm, chaos, graces, troubles, power);
    }

    public Scenario with(GraceSetup other) {
        return new Scenario(seed, shape, cib, ppm, chaos, other, troubles, power);
    }

    /** When the faults end, in nanoseconds. */
    public long calmFrom() {
        return BOOT + chaos.toNanos();
    }

    /** The time that the cluster has to recover. */
    public Duration rest() {
        return graces.rest();
    }

    public Scenario with(FencingSetup other) {
        return new Scenario(seed, shape, cib, ppm, chaos, graces, troubles, other);
    }

    /** The edits with which the operator configures the cluster. */
    public List<ConfigurationEdit> edits() {
        var edits = new ArrayList<>(cib.edits());
        edits.addAll(power.edits(new TreeSet<>(shape.machines().keySet())));
        edits.addAll(graces.options());
        return edits;
    }

    private static long extreme(Dice dice, long drift) {
        return dice.chance(50) ? drift : -drift;
    }

    public Scenario with(List<Trouble> fewer) {
        return new Scenario(seed, shape, cib, ppm, chaos, graces, fewer, power);
    }

    public Scenario lasting(Duration shorter) {
        return new Scenario(seed, shape, cib, ppm, shorter, graces, troubles, power);
    }

    public Scenario without(int index) {
        var fewer = new ArrayList<>(troubles);
        fewer.remove(index);
        return with(fewer);
    }

    public Scenario withoutDrift() {
        var exact = new TreeMap<>(ppm);
        exact.replaceAll((_, _) -> 0L);
        return new Scenario(seed, shape, cib, exact, chaos, graces, troubles, power);
    }

    /** The same story, with other random choices during the run. */
    public Scenario timedBy(long other) {
        return new Scenario(other, shape, cib, ppm, chaos, graces, troubles, power);
    }

    /** The set-up as far as it is not the plainest, and then the troubles in their order. */
    public List<String> story() {
        var lines = new ArrayList<>(List.of(shape.word() + " nodes run " + cib));
        if (!equals(withoutDrift())) {
            lines.add("their clocks drift by " + ppm + " ppm");
        }
        Stream.of(graces, power)
                .filter(setUp -> !setUp.equals(GraceSetup.DEFAULT) && !setUp.equals(FencingSetup.NONE))
                .forEach(setUp -> lines.add(setUp.toString()));
        troubles.stream().sorted(Comparator.comparingLong(Trouble::at))
                .forEach(trouble -> lines.add(trouble.toString()));
        return lines;
    }
}
