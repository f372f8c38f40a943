package org.quorate.simulation.world;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.simulation.environment.Dice;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.WitnessKind;
import org.quorate.witness.Duty;
import org.quorate.witness.WitnessEffect;
import org.quorate.witness.WitnessInputs;
import org.quorate.witness.WitnessReading;

/** The disks or the object of the witness, and the watchdogs of the machines that have submitted to it. */
final class SimulatedWitness {

    private static final long LIMIT = 3_000_000_000L;

    private final World world;
    private final Dice dice;
    private final WitnessKind kind;
    private final List<WitnessCopy> copies;
    private final List<Trouble.BadWitness> faults = new ArrayList<>();
    private final Map<Machine, Armed> armed = new HashMap<>();

    /** @param resetAt in the world's time */
    private record Armed(Duty duty, long resetAt) {}

    SimulatedWitness(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
        kind = WitnessKind.among(world.power().devices()).orElse(WitnessKind.DISK);
        copies = new ArrayList<>(WitnessCopy.blank(kind, world.seams()));
    }

    /** Returns what mends it. */
    Runnable addFault(Trouble.BadWitness fault) {
        faults.add(fault);
        return () -> faults.remove(fault);
    }

    /** Sends a request to every copy. It can arrive after the answer, and after its sender's death. */
    void ask(WitnessEffect request, WitnessInputs.Self by, Consumer<WitnessReading> told) {
        var answered = new TreeMap<Integer, WitnessCopy>();
        long last = 0;
        for (int each = 0; each < copies.size(); each++) {
            int copy = each;
            var fault = faults.stream().filter(bad -> bad.copy() == copy && bad.nodes().contains(by.node()))
                    .map(Trouble.BadWitness::fault).findFirst();
            fault.ifPresent(world::happened);
            long arrives = fault.equals(Optional.of(Trouble.SwitchFault.SLOW))
                    ? dice.millis(500, 12_000)
                    : dice.millis(1, 20);
            long returns = arrives + fault.map(this::wayBack).orElse(1L);
            last = Math.max(last, Math.min(returns, LIMIT));
            if (fault.filter(List.of(Trouble.SwitchFault.FAILS, Trouble.SwitchFault.REQUEST_LOST)::contains)
                    .isEmpty()) {
                world.agenda().in(arrives, () -> {
                    copies.set(copy, copies.get(copy).after(request, by));
                    if (returns < LIMIT) {
                        answered.put(copy, copies.get(copy));
                    }
                });
            }
        }
        world.agenda().in(last, () -> told.accept(WitnessCopy.reading(kind, List.copyOf(answered.values()))));
    }

    private long wayBack(Trouble.SwitchFault fault) {
        return switch (fault) {
            case FAILS, SLOW -> 1;
            case ANSWERS_LATE -> dice.millis(500, 2900);
            case REQUEST_LOST, ANSWER_LOST -> LIMIT;
        };
    }

    Optional<Duty> duty(Machine machine) {
        return Optional.ofNullable(armed.get(machine)).map(Armed::duty);
    }

    /** The reset comes as late as the watchdog allows, or on some machines as early. */
    void keep(Machine machine, Optional<Duty> duty) {
        var before = armed.remove(machine);
        if (duty.isEmpty()) {
            return;
        }
        long early = Math.floorMod(world.seed() + machine.name().value().hashCode(), 2)
                * SimulatedWatchdog.EARLY;
        long fedUntil = world.agenda().now() + SimulatedWatchdog.RESET_TAKES.toNanos() - early;
        long at = Math.max(machine.clock().worldAt(duty.get().resetBy()) - early,
                before == null ? fedUntil : Math.min(before.resetAt(), fedUntil));
        armed.put(machine, new Armed(duty.get(), at));
        if (before == null || at < before.resetAt()) {
            look(machine);
        }
    }

    private void look(Machine machine) {
        var watchdog = armed.get(machine);
        if (watchdog != null && world.agenda().now() < watchdog.resetAt()) {
            world.agenda().at(watchdog.resetAt(), () -> look(machine));
        } else if (watchdog != null && machine.isPaused()) {
            world.agenda().in(SimulatedWatchdog.WHILE_PAUSED, () -> look(machine));
        } else if (watchdog != null) {
            world.starves(machine, watchdog.duty());
            machine.reset();
        }
    }
}
