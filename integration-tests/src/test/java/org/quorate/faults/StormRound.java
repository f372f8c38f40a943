package org.quorate.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** One round of a storm. The seed and the shape decide all of it. */
record StormRound(long seed, StormShape shape, StormMachine machine, List<Blow> blows, Chore chore,
        Optional<Lie> lie) {

    /** The seed of a round that {@link CrowdTrial} or {@link LiesTrial} has put together. */
    static final long SCRIPTED = -1;
    /** What the names of the shapes with a database begin with. */
    static final String DATABASE = "mysql-";

    /** Around the lease, the takeover wait and the grace of data. */
    private static final List<Integer> LENGTHS_MS = List.of(200, 400, 600, 1000, 2000, 3000, 5000, 8000,
            8000);
    /** Long enough for the second node of a pair to shoot. */
    private static final int DUEL_MS = 24_000;
    /** Shorter than quorum-grace. */
    private static final int LONGEST_MS = 32_000;

    StormRound {
        blows = List.copyOf(blows);
    }

    StormRound(long seed, StormShape shape, StormMachine machine, List<Blow> blows, Chore chore) {
        this(seed, shape, machine, blows, chore, Optional.empty());
    }

    static StormRound draw(long seed, StormShape shape) {
        var dice = new SplittableRandom(seed);
        var machine = new StormMachine(oneOf(dice, List.of(0, 0, 0, 300, 1000, 5000)),
                oneOf(dice, List.of(1, 8, 8, 8, 8, 8, 30, 200)),
                EnumSet.range(StormMachine.Trait.BUSY, StormMachine.Trait.NO_CGROUP).stream()
                        .filter(_ -> dice.nextInt(7) == 0).toList());
        return Variation.of(draw(seed, shape, machine, dice), dice);
    }

    static StormRound drawForDatabase(long seed, StormShape shape) {
        return draw(seed, shape, StormMachine.OF_A_DATABASE, new SplittableRandom(seed));
    }

    static StormRound drawFor(long seed, Recipe recipe) {
        return draw(seed, recipe.shape(), recipe.machine(), new SplittableRandom(seed));
    }

    private static StormRound draw(long seed, StormShape shape, StormMachine machine, SplittableRandom dice) {
        int count = dice.nextInt(1, 4);
        var blows = new ArrayList<Blow>();
        // Each fault begins while the one before it lasts.
        var at = Duration.ofMillis(dice.nextInt(500, 1500));
        while (blows.size() < count) {
            var blow = blow(dice, shape, machine, at);
            if (blows.stream().allMatch(blow::goesWith)) {
                blows.add(blow);
                at = at.plusMillis(dice.nextLong(Math.min(blow.length().toMillis(), 5000)));
            }
        }
        blows.sort(Comparator.comparing(Blow::at));
        return new StormRound(seed, shape, machine, blows, chore(dice, shape, machine, at));
    }

    private static Blow blow(SplittableRandom dice, StormShape shape, StormMachine machine, Duration at) {
        boolean hitsWitness = shape.witness().isPresent() && dice.nextInt(4) == 0;
        var kind = oneOf(dice,
                Stream.of(Blow.Kind.values()).filter(Blow.Kind::isDrawn)
                        .filter(each -> each.hitsWitness() == hitsWitness)
                        .filter(each -> !machine.hasServer() || each.reachesVirtualMachines()).toList());
        var node = dice.nextInt(3) == 0 ? "n1" : oneOf(dice, shape.voters());
        int lengthMs = switch (kind) {
            case LOSS, FLAPPING, TCP_CUT, LARGE_PACKETS_CUT, CLOCK_STEP, DISK_FULL, DISK_READ_ONLY,
                    GUARDIAN_STALLED ->
                dice.nextInt(4000, 10_000);
            case DAEMON_KILLED, GUARDIAN_KILLED, BOTH_KILLED -> 2000;
            case WITNESS_LOST, WITNESS_DEAD -> dice.nextInt(2000, DUEL_MS);
            default -> shape.isPair() && shape.canFence() && dice.nextInt(5) == 0
                    ? DUEL_MS
                    : oneOf(dice, LENGTHS_MS);
        };
        int amount = switch (kind) {
            case LOSS -> oneOf(dice, List.of(1, 5, 10, 10, 20, 30));
            case FLAPPING -> oneOf(dice, List.of(100, 350, 600, 1200));
            case CLOCK_STEP -> oneOf(dice, List.of(-60, -1, 1, 60));
            default -> 0;
        };
        return new Blow(kind, node, amount, at,
                Duration.ofMillis(Math.min(lengthMs * machine.slowness(), LONGEST_MS)));
    }

    private static Chore chore(SplittableRandom dice, StormShape shape, StormMachine machine,
            Duration latest) {
        // A newcomer would get the machine on which the object store runs.
        var kind = oneOf(dice, Stream.of(Chore.Kind.values()).filter(each -> each != Chore.Kind.CHANGE_GRACE)
                .filter(each -> each != Chore.Kind.JOIN || !shape.hasObjectStore())
                .filter(each -> !machine.hasServer() || each.canBeRepeated()).toList());
        var services = StormService.of(shape, Math.min(machine.resources(), 8));
        var target = switch (kind) {
            case MOVE, DELETE ->
                machine.hasServer() ? moved(machine) : oneOf(dice, services).name();
            case RESTART -> oneOf(dice, shape.voters());
            default -> oneOf(dice, shape.dataNodes());
        };
        return new Chore(kind, target,
                Duration.ofMillis(dice.nextBoolean() ? 0 : dice.nextLong(latest.toMillis())));
    }

    /** What an operator names to move a real server with all that belongs to it. */
    static String moved(StormMachine machine) {
        return machine.recipe().map(Recipe::moved).orElse(StormService.DATABASE_GROUP);
    }

    private static <T> T oneOf(SplittableRandom dice, List<T> choices) {
        return choices.get(dice.nextInt(choices.size()));
    }

    List<StormService> services() {
        return machine.recipe().map(Recipe::services).orElseGet(() -> machine.isVirtual()
                ? StormService.OF_A_DATABASE
                : Stream.concat(StormService.of(shape, machine.resources()).stream(),
                        lie.flatMap(Lie::service).stream()).toList());
    }

    /** As in config-examples/mysql-drbd and the replicating recipes, which have no fence device. */
    boolean stopsDataAfterItsGrace() {
        return machine.recipe().isPresent() ? !machine.isVirtual() : machine.isVirtual() && !shape.isPair();
    }

    /** The word for {@code --shape}. */
    String shapeName() {
        return machine.recipe().map(Recipe::toString).orElse((machine.isVirtual() ? DATABASE : "") + shape);
    }

    StormService.Kind kindOf(String resource) {
        return services().stream().filter(service -> service.name().equals(resource)).findFirst()
                .orElseThrow().kind();
    }

    boolean tells(Lie wanted) {
        return lie.equals(Optional.of(wanted));
    }

    boolean has(Blow.Kind kind, String node) {
        return blows.stream().anyMatch(blow -> blow.kind() == kind && blow.node().equals(node));
    }

    /** Whether it has one and the same fault several times, which then come one after the other. */
    boolean isSeries() {
        return blows.size() > 1 && Set.copyOf(blows).size() == 1;
    }

    /** Its fault, if that is all that happens. */
    Optional<Blow> onlyBlow() {
        return blows.stream().findFirst()
                .filter(_ -> blows.size() == 1 && chore.kind() == Chore.Kind.NOTHING);
    }

    boolean hasRestart() {
        return shape.voters().stream().anyMatch(chore::restarts);
    }

    /** The command that repeats this round. */
    String command() {
        return seed == SCRIPTED
                ? lie.map(one -> "./verify --lies " + one).orElse("./verify --crowd")
                : "./verify --storm 0 --from " + seed + " --shape " + shapeName();
    }

    @Override
    public String toString() {
        return "seed " + seed + ", " + shape + ": " + machine + "; " + blows + "; operator: " + chore
                + lie.map(one -> "; lie: " + one).orElse("");
    }
}
