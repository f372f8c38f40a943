package org.quorate.simulation.world;

import java.util.List;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.model.options.OptionCatalog;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;

/**
 * The recovery phase after the faults. Services falsely reported as stopped are killed, and running agents
 * stop lying. Once all nodes are back, the operator undoes standby and stop commands and cleans up failures.
 */
public final class RecoveryPhase {

    private static final long LOOK_EVERY = 250_000_000L;
    /** How long the operator waits for all nodes to be members. */
    private static final long PATIENCE = 5_000_000_000L;
    /** How long each cluster is watched after the operator begins. */
    private static final long WATCHED = 3_500_000_000L;
    /** How long some clusters are watched after the faults, to catch late effects. */
    private static final long WATCHED_LONGER = 12_000_000_000L;
    private static final long LONGER_ONE_IN = 8;
    private static final List<Long> AGAIN = List.of(0L, 3_400_000_000L, 7_400_000_000L);
    private static final long NOT_YET = Long.MAX_VALUE;

    private final World world;
    private final Scenario scenario;
    private final long calm;
    private long watchedUntil = NOT_YET;
    private long nextCleanup;

    public RecoveryPhase(World world, Scenario scenario) {
        this.world = world;
        this.scenario = scenario;
        this.calm = scenario.calmFrom();
    }

    /** Whether the cluster has been observed for long enough. */
    public boolean mayBeOver(long now) {
        return now >= watchedUntil;
    }

    public void begin() {
        world.trace().add("!!", () -> "the faults are over");
        for (var machine : world.machines()) {
            for (var resource : List.copyOf(machine.services().active().keySet())) {
                if (machine.services().active().get(resource) == Services.Truth.DENIED) {
                    world.excuses().broke(machine, resource);
                    machine.services().die(resource);
                }
            }
            machine.services().runs().forEach(SimulatedAgentRun::stopLying);
            var living = machine.daemon();
            if (living != null) {
                living.sender().resultsLate(0);
            }
            if (!world.log().expectedVoters().contains(machine.name())) {
                continue;
            }
            if (machine.disk().canBegin()) {
                machine.boot();
                world.agenda().in(200_000_000L, machine::startDaemon);
            } else {
                world.voterAdmin().replace(machine.name(), 0);
            }
        }
        world.disturbedUntil(calm);
        world.voterAdmin().hurry();
        world.agenda().in(2 * LOOK_EVERY, this::look);
        if (world.log().newest().voters().hasPairRules()) {
            keepPowered();
        }
    }

    /** Shots that overlap, or land late, leave a machine of a pair off until somebody turns it on. */
    private void keepPowered() {
        world.log().expectedVoters().stream().map(world::machine).filter(machine -> machine.disk().canBegin())
                .forEach(Machine::boot);
        world.agenda().in(4 * LOOK_EVERY, this::keepPowered);
    }

    private void look() {
        endMaintenance();
        boolean all = world.machines().stream()
                .allMatch(m -> !world.log().expectedVoters().contains(m.name()) || isStayingMember(m));
        long now = world.agenda().now();
        if (stayingMember().isPresent() && (all || now >= calm + PATIENCE)) {
            watchedUntil = scenario.seed() % LONGER_ONE_IN == 0 ? calm + WATCHED_LONGER : now + WATCHED;
            restoreResources();
        } else {
            if (now >= calm + PATIENCE && now >= nextCleanup) {
                // Every node may be stuck leaving behind a failed stop, which only a cleanup ends.
                nextCleanup = now + PATIENCE;
                world.machines().stream().filter(RecoveryPhase::isNode)
                        .forEach(m -> world.operator().act(Trouble.Act.CLEANUP, m.name()));
            }
            world.agenda().in(LOOK_EVERY, this::look);
        }
    }

    /** Repeats the commands, because the node that takes them may be about to leave or be replaced. */
    private void restoreResources() {
        var operator = world.operator();
        operator.configure(scenario.edits());
        world.agenda().in(100_000_000L, () -> stayingMember().ifPresent(by -> scenario.shape().machines()
                .keySet()
                .stream().filter(name -> name.value().startsWith("n"))
                .forEach(name -> operator.online(by, name))));
        AGAIN.stream().skip(1).forEach(after -> world.agenda().in(after, this::endLateStandbys));
        for (long after : AGAIN) {
            world.agenda().in(after + 500_000_000L,
                    () -> stayingMember().ifPresent(by -> operator.act(Trouble.Act.START, by)));
            world.agenda().in(after + 1_000_000_000L,
                    () -> stayingMember().ifPresent(by -> operator.act(Trouble.Act.CLEANUP, by)));
        }
    }

    /** Maintenance keeps a node from stopping what it must, so it ends before all nodes are back. */
    private void endMaintenance() {
        var configuration = world.log().newest().configuration();
        if (Promise.isUnmanaged(configuration, SimulatedCib.DB)) {
            var act = OptionCatalog.isOn(configuration, "maintenance-mode")
                    ? Trouble.Act.END_MAINTENANCE
                    : Trouble.Act.MANAGE;
            world.machines().stream().filter(Machine::leads)
                    .forEach(leader -> world.operator().act(act, leader.name()));
        }
    }

    /** A delayed standby command may be committed after the command that was meant to undo it. */
    private void endLateStandbys() {
        endMaintenance();
        for (var name : scenario.shape().machines().keySet()) {
            if (world.log().newest().configuration().node(name)
                    .filter(node -> "on".equals(node.attributes().values().get("standby"))).isPresent()) {
                stayingMember().ifPresent(by -> world.operator().online(by, name));
            }
        }
    }

    /** A member that is not about to leave. */
    private Optional<NodeName> stayingMember() {
        return world.machines().stream().filter(RecoveryPhase::isNode)
                .filter(m -> world.log().newestVoters().contains(m.name()))
                .filter(RecoveryPhase::isStayingMember).findFirst()
                .map(Machine::name);
    }

    private static boolean isNode(Machine machine) {
        return machine.name().value().startsWith("n");
    }

    private static boolean isStayingMember(Machine machine) {
        var living = machine.daemon();
        return living != null && living.loops().local().phase() instanceof Phase.In(var _, var intent)
                && intent == Intent.STAY;
    }
}
