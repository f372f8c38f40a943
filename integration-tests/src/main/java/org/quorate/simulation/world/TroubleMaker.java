package org.quorate.simulation.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.dc.DcEvent;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.AgentBehaviour;
import org.quorate.simulation.environment.AgentBehaviour.Defect;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.environment.Network.Kind;
import org.quorate.simulation.environment.Network.Way;
import org.quorate.simulation.environment.Network.Weather;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.Trouble.Ambush;
import org.quorate.simulation.scenario.Trouble.Moment;
import org.quorate.simulation.scenario.Trouble.Reaction;

/** Starts and ends troubles. All end by the end of the fault phase. */
public final class TroubleMaker {

    private static final class Waiting {

        final Ambush ambush;
        int left;

        Waiting(Ambush ambush) {
            this.ambush = ambush;
            this.left = ambush.afterTimes();
        }
    }

    private final World world;
    private final FaultTargets targets;
    private final long end;
    private final List<Waiting> waiting = new ArrayList<>();

    TroubleMaker(World world, long end) {
        this.world = world;
        this.targets = new FaultTargets(world);
        this.end = end;
    }

    public void begin(Trouble trouble) {
        world.trace().add("!!", trouble::toString);
        world.disturbedUntil(world.agenda().now());
        switch (trouble) {
            case Trouble.PowerLoss(_, var length, var node) -> powerLoss(world.machine(node), length);
            case Trouble.DaemonKilled(_, var length, var node) -> killDaemon(world.machine(node), length);
            case Trouble.DaemonStopped(_, var length, var node) ->
                world.machine(node).stopDaemon(within(length));
            case Trouble.StoppedAtStart(_, var length, var node) -> daemon(world.machine(node))
                    .ifPresent(living -> living.loops().stopAtStart(within(length)));
            case Trouble.Cut(_, var length, var kinds, var ways) -> cut(kinds, ways, length);
            case Trouble.BadWeather(_, var length, var weather) -> weather(weather, length);
            case Trouble.SlowDisk(_, var length, var node, var slowest) ->
                slowDisk(world.machine(node).disk(), slowest, length);
            case Trouble.FullDisk(_, var length, var node) -> fullDisk(world.machine(node), length);
            case Trouble.WipedDisk(_, var node) -> diskLost(world.machine(node), Disk.Health.WIPED);
            case Trouble.StaleDisk(_, var node) -> diskLost(world.machine(node), Disk.Health.STALE);
            case Trouble.SnapshotTaken(_, var node) -> daemon(world.machine(node))
                    .ifPresent(living -> living.life().run(() -> living.log().applier().takeSnapshot()));
            case Trouble.VoterComes(_, var length, var node) -> world.voterAdmin().add(node, within(length));
            case Trouble.VoterGoes(_, var node) -> world.voterAdmin().remove(node);
            case Trouble.VoterReplaced(_, var length, var node) -> {
                diskLost(world.machine(node), Disk.Health.WIPED);
                world.voterAdmin().replace(node, within(length));
            }
            case Trouble.BadAgents bad -> addFault(world.machine(bad.node()).behaviour(), bad);
            case Trouble.ServicesDie(_, var node) -> servicesDie(world.machine(node));
            case Trouble.LaggingReplica(_, var length, var node, var lag) ->
                lag(world.machine(node), lag, length);
            case Trouble.SlowLoop(_, var length, var node, var slowest) -> daemon(world.machine(node))
                    .ifPresent(living -> slowLoop(living.loops(), slowest, length));
            case Trouble.SlowDecisions(_, var length, var slowest) ->
                world.machines().forEach(machine -> daemon(machine)
                        .ifPresent(living -> slowDecisions(living.loops(), slowest, length)));
            case Trouble.LateResults(_, var length, var node) ->
                daemon(world.machine(node)).ifPresent(living -> lateResults(living, length));
            case Trouble.WallClockSet(_, var node, var by) -> setWallClock(world.machine(node), by);
            case Trouble.Leave(_, var node) -> world.machine(node).askToLeave();
            case Trouble.Blackout(_, var length) -> cut(List.of(Kind.values()),
                    world.machines().stream().flatMap(machine -> around(machine).stream()).toList(), length);
            case Trouble.StalledDisk(_, var length, var node) -> stall(world.machine(node).disk(), length);
            case Trouble.AllShutDown(_, var length) -> world.plannedWork().shutDownAll(within(length));
            case Trouble.Restart(_, var node) -> world.plannedWork().restart(world.machine(node));
            case Trouble.Upgrade _ -> world.plannedWork().upgrade();
            case Trouble.RestartedByHand _ -> world.plannedWork().restartByHand();
            case Trouble.BadSwitch bad -> addFault(bad);
            case Trouble.BadWitness bad -> later(bad.length(), world.witness().addFault(bad));
            case Trouble.ConfirmedDead(_, var length, var node) ->
                confirmedDead(world.machine(node), length);
            case Trouble.Operation(_, var act, var node) -> operate(act, node);
            case Ambush ambush -> waiting.add(new Waiting(ambush));
            case Trouble.Strike strike -> targets.target(strike.target())
                    .ifPresent(machine -> {
                        world.happened(strike.target());
                        hit(strike.reaction(), machine, strike.length());
                    });
        }
    }

    private void weather(Weather weather, long length) {
        world.network().weather(weather);
        later(length, () -> world.network().weather(Weather.FAIR));
    }

    private void slowDisk(Disk disk, long slowest, long length) {
        disk.slowestWrite = slowest;
        later(length, () -> disk.slowestWrite = 0);
    }

    private void stall(Disk disk, long length) {
        world.happened(FaultEffect.DISK_STALLED);
        disk.stalledUntil = Math.max(disk.stalledUntil, world.agenda().now() + within(length));
        world.disturbedUntil(disk.stalledUntil + World.BACKING_OFF);
    }

    private void lateResults(SimulatedDaemon living, long length) {
        living.sender().resultsLate(length);
        world.disturbedUntil(end + length);
    }

    private static void diskLost(Machine machine, Disk.Health health) {
        machine.crash();
        machine.disk().health = health;
    }

    private void servicesDie(Machine machine) {
        for (var resource : List.copyOf(machine.services().active().keySet())) {
            world.happened(FaultEffect.SERVICE_FAILED);
            world.excuses().broke(machine, resource);
            machine.services().die(resource);
        }
    }

    private void slowLoop(EventLoops loops, long slowest, long length) {
        loops.slowest(slowest);
        later(length, () -> loops.slowest(EventLoops.USUALLY_SLOWEST));
    }

    private void slowDecisions(EventLoops loops, long slowest, long length) {
        loops.slowestDecision(slowest);
        later(length, () -> loops.slowestDecision(0));
    }

    private void setWallClock(Machine machine, long by) {
        world.happened(FaultEffect.WALL_CLOCK_SET);
        machine.clock().setWallBy(by);
    }

    private void addFault(Trouble.BadSwitch bad) {
        world.powerSwitch().addFault(bad.device(), bad.fault());
        later(bad.length(), () -> world.powerSwitch().mend(bad.device(), bad.fault()));
    }

    /** Runs an operator's command. A story may name a machine that this cluster does not have. */
    private void operate(Trouble.Act act, NodeName node) {
        if (world.machines().stream().anyMatch(machine -> machine.name().equals(node))) {
            world.operator().act(act, node);
        }
    }

    private void addFault(AgentBehaviour behaviour, Trouble.BadAgents bad) {
        behaviour.add(bad.defect());
        later(bad.length(), () -> behaviour.remove(bad.defect()));
    }

    /** Triggers the faults that wait for this event. */
    void moment(Moment moment, Machine machine) {
        if (waiting.isEmpty() || world.agenda().now() >= end) {
            return;
        }
        for (var each : List.copyOf(waiting)) {
            if (each.ambush.moment() == moment && each.left-- == 0) {
                waiting.remove(each);
                world.happened(moment);
                world.agenda().in(each.ambush.delay(), () -> trigger(each.ambush, machine));
            }
        }
    }

    /** Like {@link #moment}, for the machine that has an active resource. */
    void momentOnActiveMachine(Moment moment) {
        targets.target(Trouble.Target.ACTIVE).ifPresent(machine -> moment(moment, machine));
    }

    private void trigger(Ambush ambush, Machine machine) {
        hit(ambush.reaction(), machine, ambush.length());
    }

    private void hit(Reaction reaction, Machine machine, long length) {
        world.trace().add("!!", () -> "now: " + reaction + " " + machine);
        world.happened(reaction);
        switch (reaction) {
            case RESTART_DAEMON -> killDaemon(machine, Math.min(length, 100_000_000L));
            case POWER_LOSS -> powerLoss(machine, length);
            case CUT -> cut(List.of(Kind.values()), around(machine), length);
            case CUT_LOG -> cut(List.of(Kind.STREAM), around(machine), length);
            case CUT_FROM_ONE -> {
                var ways = around(machine);
                int first = world.dice().below(ways.size() / 2) * 2;
                cut(List.of(Kind.values()), ways.subList(first, first + 2), length);
            }
            case CUT_OFF_WITH_ONE -> targets.partner(machine).ifPresent(partner -> {
                var ways = new ArrayList<>(around(machine));
                ways.addAll(around(partner));
                ways.removeIf(way -> way.isBetween(machine.name(), partner.name()));
                cut(List.of(Kind.values()), ways, length);
            });
            case LOST_WITH_A_LEASE -> suspect(machine);
            case STOP_DAEMON -> machine.stopDaemon(within(length));
            case LAG -> lag(machine, length, length);
            case HANGING_AGENTS -> {
                machine.behaviour().add(Defect.HANGS);
                later(length, () -> machine.behaviour().remove(Defect.HANGS));
            }
        }
    }

    private void suspect(Machine machine) {
        var known = world.log().newest().nodes().get(machine.name());
        world.disturbedUntil(world.agenda().now());
        if (known != null) {
            targets.target(Trouble.Target.LEADER).flatMap(TroubleMaker::daemon).ifPresent(dc -> dc.loops()
                    .offer(new DcEvent.NodeSilent(machine.name(), known.incarnation(), Duration.ZERO,
                            "its log is stuck")));
        }
    }

    private List<Way> around(Machine machine) {
        var ways = new ArrayList<Way>();
        var self = machine.name();
        world.machines().stream().map(Machine::name).filter(other -> !other.equals(self))
                .forEach(other -> ways.addAll(List.of(new Way(self, other), new Way(other, self))));
        return ways;
    }

    private static Optional<SimulatedDaemon> daemon(Machine machine) {
        return Optional.ofNullable(machine.daemon());
    }

    private long within(long length) {
        return Math.max(0, Math.min(length, end - world.agenda().now()));
    }

    private void later(long length, Runnable what) {
        world.disturbedUntil(world.agenda().now() + within(length));
        world.agenda().in(within(length), what);
    }

    private void powerLoss(Machine machine, long length) {
        world.trace().add(machine, () -> "power fails");
        machine.crash();
        later(length, machine::boot);
    }

    /** Confirms the death only if the cluster has time to hear of it before the machine returns. */
    private void confirmedDead(Machine machine, long length) {
        machine.unplug();
        long typed = world.agenda().now() + length;
        if (typed + length >= end) {
            later(length, machine::plugIn);
            return;
        }
        world.agenda().at(typed, () -> world.operator().confirmDead(machine.name()));
        world.agenda().at(typed + length, machine::plugIn);
    }

    private void killDaemon(Machine machine, long length) {
        machine.killDaemon();
        later(length, machine::startDaemon);
    }

    private void cut(List<Kind> kinds, List<Way> ways, long length) {
        if (!kinds.contains(Kind.DATAGRAM)) {
            world.disturbedUntil(world.agenda().now() + within(length) + World.BACKING_OFF);
        }
        kinds.forEach(kind -> ways.forEach(way -> world.network().cut(kind, way)));
        later(length, () -> kinds.forEach(kind -> ways.forEach(way -> world.network().mend(kind, way))));
    }

    private void fullDisk(Machine machine, long length) {
        if (machine.disk().health == Disk.Health.WELL) {
            machine.disk().health = Disk.Health.FULL;
            world.happened(FaultEffect.DISK_FULL);
            machine.loseLog();
            later(length, () -> {
                if (machine.disk().health == Disk.Health.FULL) {
                    machine.disk().health = Disk.Health.WELL;
                }
            });
        }
    }

    private void lag(Machine machine, long lag, long length) {
        daemon(machine).ifPresent(living -> {
            living.life().run(() -> living.log().applier().lag(lag));
            later(length, () -> living.life().run(() -> living.log().applier().lag(0)));
        });
    }
}
