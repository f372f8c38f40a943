package org.quorate.simulation.world;

import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.node.NodeEvent;
import org.quorate.simulation.environment.AgentBehaviour;
import org.quorate.simulation.environment.Dice;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.environment.Life;
import org.quorate.simulation.environment.LocalClock;
import org.quorate.state.Boot;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.WatchdogKind;

/** One simulated machine, with its clock, disk, guardian, services and current daemon. */
public final class Machine {

    private static final long RESTART_DELAY_AFTER_EXIT = 1_000_000_000L;

    private final World world;
    private final NodeName name;
    private final Kind kind;
    private final LocalClock clock;
    private final Disk disk;
    private final Services services;
    private final AgentBehaviour behaviour;
    private final SimulatedProcesses processes;
    private final SimulatedGuardian guardian;
    private final Promises promises = new Promises(this);
    private final LongestLease longestLease = new LongestLease();
    private @Nullable SimulatedDaemon daemon;
    private int lives;
    private int boots = 1;
    /** The boot in which a daemon last applied its own join. */
    private int joinedIn;
    private boolean powered = true;
    private boolean unplugged;
    private boolean staysDown;
    private long returnsAfter = RESTART_DELAY_AFTER_EXIT;
    private boolean isShuttingDown;
    private boolean hasLostItsLog;
    private long stoppedAt;
    private long stoppedUntil;

    Machine(World world, NodeName name, Kind kind, LocalClock clock, Dice dice) {
        this.world = world;
        this.name = name;
        this.kind = kind;
        this.clock = clock;
        this.disk = new Disk(world.peersAtSetUp());
        this.services = new Services(world::claim);
        this.behaviour = new AgentBehaviour(dice, world.happenings());
        this.processes = new SimulatedProcesses(this);
        this.guardian = new SimulatedGuardian(this);
    }

    public World world() {
        return world;
    }

    public NodeName name() {
        return name;
    }

    Kind kind() {
        return kind;
    }

    public LocalClock clock() {
        return clock;
    }

    public Disk disk() {
        return disk;
    }

    public Services services() {
        return services;
    }

    public AgentBehaviour behaviour() {
        return behaviour;
    }

    SimulatedProcesses processes() {
        return processes;
    }

    SimulatedGuardian guardian() {
        return guardian;
    }

    public Promises promises() {
        return promises;
    }

    public LongestLease longestLease() {
        return longestLease;
    }

    public @Nullable SimulatedDaemon daemon() {
        return daemon;
    }

    public boolean leads() {
        var living = daemon;
        return living != null && living.log().leadership() instanceof Leadership.Leads;
    }

    @Override
    public String toString() {
        return name.value();
    }

    /** Acts as the supervisor: starts the daemon if there is power and a usable disk. */
    public void startDaemon() {
        if (!powered || daemon != null) {
            return;
        }
        if (!disk.canBegin()) {
            world.happened(FaultEffect.NO_START_WITHOUT_DISK);
            return;
        }
        if (disk.health == Disk.Health.FULL) {
            world.agenda().in(RESTART_DELAY_AFTER_EXIT, this::startDaemon);
            return;
        }
        if (!world.seams().newLifeSparesAgents()) {
            killOrphans();
        }
        var inheritance = guardian.inherit();
        isShuttingDown = false;
        hasLostItsLog = false;
        world.disturbedUntil(world.agenda().now());
        var life = new Life(world.agenda(), ++lives);
        world.trace().add(this, () -> "daemon starts, life " + life.number());
        var next = new SimulatedDaemon(this, life, inheritance);
        daemon = next;
        next.begin();
    }

    /** Kills the agents that an earlier life left running. Their services keep running. */
    private void killOrphans() {
        services.runs().forEach(SimulatedAgentRun::kill);
    }

    /** Makes this a machine that has never been a voter. */
    Machine withoutReplica() {
        disk.setUp(0);
        disk.health = Disk.Health.WIPED;
        return this;
    }

    /** Creates an empty replica with that number, like the join command. */
    void setUp(int number) {
        world.trace().add(this, () -> "is set up as voter number " + number);
        disk.setUp(number);
    }

    /** Sends SIGKILL to the daemon. Everything else on the machine keeps running. */
    void killDaemon() {
        var living = daemon;
        if (living != null) {
            world.trace().add(this, () -> "daemon dies");
            world.happened(FaultEffect.DAEMON_KILLED);
            promises.daemonEnded(Duration.ZERO);
            living.life().end();
            daemon = null;
        }
    }

    /** Simulates the daemon's own exit. The supervisor restarts it, unless {@link #staysDown} was called. */
    void exit(String why) {
        world.trace().add(this, () -> "daemon ends: " + why);
        if (daemon != null) {
            daemon.witness().close();
            var known = daemon.state().nodes().get(name);
            if (known != null && known.presence() == NodeStatus.Presence.RESTARTING && !isShuttingDown) {
                world.happened(FaultEffect.RESTARTED);
                promises.daemonEnded(Command.NodeRestarting.WINDOW);
            }
            services.runs().forEach(SimulatedAgentRun::cutShort);
        }
        killDaemon();
        if (!staysDown) {
            world.agenda().in(returnsAfter, this::startDaemon);
        }
        staysDown = false;
        returnsAfter = RESTART_DELAY_AFTER_EXIT;
    }

    /** Sets the time from the daemon's next exit until it is started again. */
    void returnsAfter(long nanos) {
        returnsAfter = nanos;
    }

    /** Sends SIGTERM to the daemon. */
    void askToLeave() {
        if (daemon != null) {
            isShuttingDown = true;
            world.excuses().asked();
            daemon.loops().offer(new NodeEvent.LeaveAsked());
        }
    }

    /** Whether this life of the daemon was asked to leave. */
    public boolean isShuttingDown() {
        return isShuttingDown;
    }

    /** Simulates a failure to write the log. */
    void loseLog() {
        if (daemon != null) {
            hasLostItsLog = true;
            askToLeave();
            daemon.logFailed();
        }
    }

    public boolean hasLostItsLog() {
        return hasLostItsLog;
    }

    /** Tells the supervisor not to restart the daemon after its next exit. */
    void staysDown() {
        staysDown = true;
    }

    /** Simulates a power loss. Only the disk survives. */
    void crash() {
        if (powered) {
            world.happened(FaultEffect.POWER_LOST);
        }
        powered = false;
        boots++;
        killDaemon();
        Stream.concat(services.active().keySet().stream(), services.paused().stream())
                .forEach(resource -> world.excuses().broke(this, resource));
        services.clear();
        guardian.forget();
        longestLease.forget();
        world.off(this);
    }

    /** Simulates the reset by a watchdog. */
    void reset() {
        world.trace().add(this, () -> "is reset by its watchdog");
        world.happened(FaultEffect.RESET);
        crash();
        world.agenda().in(world.dice().millis(200, 1200), this::boot);
    }

    /** Cuts the power until {@link #plugIn}. */
    void unplug() {
        unplugged = true;
        crash();
    }

    void plugIn() {
        unplugged = false;
        boot();
    }

    void boot() {
        if (!powered && !unplugged) {
            powered = true;
            startDaemon();
        }
    }

    /** What the daemon reports about this machine when it joins. */
    NodeStatus.Traits traits() {
        return new NodeStatus.Traits(kind,
                world.power().isGuarded(name) ? NodeStatus.Isolation.GUARDIAN : NodeStatus.Isolation.NONE,
                world.plannedWork().featureLevel(), currentBoot(),
                world.graces().hasWatchdog(name) ? SimulatedWatchdog.RESET_TAKES : Duration.ZERO)
                .with(isVirtual() ? WatchdogKind.VIRTUAL : WatchdogKind.PLAIN);
    }

    public boolean isVirtual() {
        return world.graces().virtual().contains(name);
    }

    /** Whether its hypervisor has paused it, and its watchdog too. */
    boolean isPaused() {
        return isVirtual() && daemon != null && daemon.life().isStopped();
    }

    public Boot currentBoot() {
        return new Boot("machine of " + name, "boot " + boots);
    }

    void noteJoin() {
        joinedIn = boots;
    }

    boolean hasJoined() {
        return joinedIn == boots;
    }

    public boolean isPowered() {
        return powered;
    }

    /** Sends SIGSTOP, and SIGCONT after that time. */
    void stopDaemon(long nanos) {
        var living = daemon;
        if (living == null) {
            return;
        }
        long until = world.agenda().now() + nanos;
        world.disturbedUntil(until);
        if (living.life().isStopped()) {
            stoppedUntil = Math.max(stoppedUntil, until);
            return;
        }
        world.happened(FaultEffect.DAEMON_STOPPED);
        world.trace().add(this, () -> "daemon is stopped for " + nanos / 1_000_000 + " ms");
        stoppedAt = clock.boot();
        stoppedUntil = until;
        living.life().stop();
        world.agenda().at(until, () -> resume(living));
    }

    private void resume(SimulatedDaemon living) {
        if (!living.life().isAlive()) {
            return;
        }
        if (world.agenda().now() < stoppedUntil) {
            world.agenda().at(stoppedUntil, () -> resume(living));
            return;
        }
        world.trace().add(this, () -> "daemon goes on");
        living.heartbeats().afterStop(clock.boot() - stoppedAt);
        living.life().resume();
    }

    void receive(SimulatedHeartbeats.Datagram datagram) {
        var living = daemon;
        if (living != null) {
            long now = world.agenda().now();
            living.life().run(() -> living.heartbeats().receive(datagram, now));
        }
    }

    void receive(LogMessage.Letter letter) {
        var living = daemon;
        if (living != null) {
            living.life().run(() -> living.receive(letter));
        }
    }

    /** Records a reported lease in {@link LongestLease}. */
    void recordLease(Incarnation holder, long fromBoot, long untilBoot) {
        longestLease.told(holder, clock.worldAt(untilBoot));
        if (daemon == null || !isSoleVoter(daemon)) {
            longestLease.confirmed(clock.worldAt(fromBoot), clock.worldAt(untilBoot));
        }
    }

    private boolean isSoleVoter(SimulatedDaemon living) {
        return world().log().newestVoters().stream()
                .noneMatch(voter -> !voter.equals(name()) && living.state().voters().allow(voter));
    }
}
