package org.quorate.simulation.world;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState;
import org.quorate.simulation.environment.Agenda;
import org.quorate.simulation.environment.Dice;
import org.quorate.simulation.environment.FaultEffectCounts;
import org.quorate.simulation.environment.LocalClock;
import org.quorate.simulation.environment.Network;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble.Moment;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.work.ActionId;
import org.quorate.witness.Duty;

/** A whole simulated cluster and its environment. */
public final class World {

    /** Elections that fail although heartbeats pass are repeated less and less often, up to this. */
    public static final long BACKING_OFF = 4_800_000_000L;
    /** No transition of a log has a number as high as those of a node that serves by itself. */
    public static final long FIRST_PRIVATE_TRANSITION = 1L << 32;

    private final Agenda agenda = new Agenda();
    private final Trace trace;
    private final Dice dice;
    private final Seams seams;
    private final Network network;
    private final SortedMap<NodeName, Machine> machines = new TreeMap<>();
    private final SortedSet<NodeName> voters;
    private final Operator operator = new Operator(this);
    private final TroubleMaker troubleMaker;
    private final List<Invariant> invariants;
    private final List<Invariant> stepInvariants;
    private final List<Machine> machineList;
    private final VoterAdministrator voterAdmin = new VoterAdministrator(this);
    private final Excuses excuses = new Excuses(this);
    private final LongestGrace longestGrace = new LongestGrace(this);
    private final PlannedWork plannedWork;
    private final CommittedLog log;
    private final SimulatedCib cib;
    private final FencingSetup power;
    private final GraceSetup graces;
    private final SimulatedPowerSwitch powerSwitch;
    private final SimulatedWitness witness;
    private final FaultEffectCounts happenings = new FaultEffectCounts();
    private final long seed;
    private long disturbedUntil;

    public World(Scenario scenario, Seams seams, List<Invariant> invariants, Trace.Reader reader) {
        seed = scenario.seed();
        this.seams = seams;
        this.invariants = invariants;
        cib = scenario.cib();
        power = scenario.power();
        graces = scenario.graces();
        powerSwitch = new SimulatedPowerSwitch(this, Dice.of(scenario.seed() * 31));
        witness = new SimulatedWitness(this, Dice.of(scenario.seed() * 71));
        stepInvariants = invariants.stream().filter(Invariant::checksAfterStep).toList();
        trace = new Trace(agenda, reader);
        var all = Dice.of(scenario.seed());
        dice = all.split();
        network = new Network(agenda, all.split(), happenings);
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(scenario.shape().machines().keySet()));
        scenario.shape().machines().forEach((name, kind) -> machines.put(name,
                new Machine(this, name, kind, new LocalClock(agenda, scenario.ppm().getOrDefault(name, 0L),
                        dice.between(1, 1_000_000_000_000L)), dice.split())));
        addSpares(scenario);
        machineList = List.copyOf(machines.values());
        log = new CommittedLog(this, invariants);
        plannedWork = new PlannedWork(this, scenario.calmFrom());
        troubleMaker = new TroubleMaker(this, scenario.calmFrom());
        plannedWork.turnOnGraces();
    }

    /** Adds machines that may become voters later. A separate random stream keeps all else unchanged. */
    private void addSpares(Scenario scenario) {
        var spare = Dice.of(~scenario.seed());
        scenario.spares().forEach(name -> machines.put(name, new Machine(this, name, Kind.NODE,
                new LocalClock(agenda, spare.between(-Scenario.DRIFT_BOUND, Scenario.DRIFT_BOUND),
                        spare.between(1, 1_000_000_000_000L)),
                spare.split()).withoutReplica()));
    }

    /** The replicas of the set-up. */
    SortedMap<NodeName, Integer> peersAtSetUp() {
        var peers = new TreeMap<NodeName, Integer>();
        voters.forEach(voter -> peers.put(voter, 1));
        return Collections.unmodifiableSortedMap(peers);
    }

    public VoterAdministrator voterAdmin() {
        return voterAdmin;
    }

    public FencingSetup power() {
        return power;
    }

    public SimulatedCib cib() {
        return cib;
    }

    public Excuses excuses() {
        return excuses;
    }

    public LongestGrace longestGrace() {
        return longestGrace;
    }

    PlannedWork plannedWork() {
        return plannedWork;
    }

    /** Notes that a fault is at work until then. */
    public void disturbedUntil(long end) {
        disturbedUntil = Math.max(disturbedUntil, end);
    }

    public long disturbedUntil() {
        return disturbedUntil;
    }

    /** Judges what a node is about to do to a service on its own. */
    void harms(Machine machine, ResourceId resource, Harm harm) {
        if (machine.services().isHealthy(resource) && cib.services().contains(resource)) {
            invariants.forEach(invariant -> invariant.harms(machine, resource, harm));
        }
        if (harm != Harm.PAUSED) {
            excuses.broke(machine, resource);
        }
    }

    void thaws(Machine machine, ResourceId resource) {
        invariants.forEach(invariant -> invariant.thaws(machine, resource));
    }

    public GraceSetup graces() {
        return graces;
    }

    SimulatedPowerSwitch powerSwitch() {
        return powerSwitch;
    }

    SimulatedWitness witness() {
        return witness;
    }

    void starves(Machine machine, Duty duty) {
        invariants.forEach(invariant -> invariant.starves(machine, duty));
    }

    /** Counts a fault that took effect. */
    void happened(Enum<?> what) {
        happenings.note(what);
    }

    public FaultEffectCounts happenings() {
        return happenings;
    }

    void foundOff(Machine machine) {
        invariants.forEach(invariant -> invariant.foundOff(machine));
    }

    void shoots(Machine machine, Machine target) {
        invariants.forEach(invariant -> invariant.shoots(machine, target));
        excuses.asked();
    }

    void off(Machine machine) {
        witness.keep(machine, Optional.empty());
        invariants.forEach(invariant -> invariant.off(machine));
    }

    public CommittedLog log() {
        return log;
    }

    public Agenda agenda() {
        return agenda;
    }

    public Trace trace() {
        return trace;
    }

    /** The random stream for choices during the run. */
    long seed() {
        return seed;
    }

    public Dice dice() {
        return dice;
    }

    public Seams seams() {
        return seams;
    }

    public Network network() {
        return network;
    }

    public Operator operator() {
        return operator;
    }

    public TroubleMaker troubleMaker() {
        return troubleMaker;
    }

    public SortedSet<NodeName> voters() {
        return voters;
    }

    public List<Machine> machines() {
        return machineList;
    }

    public Machine machine(NodeName name) {
        var machine = machines.get(name);
        if (machine == null) {
            throw new IllegalArgumentException("no machine " + name);
        }
        return machine;
    }

    /** The action that makes a machine the resource's owner. */
    public Claim claim(ResourceId resource) {
        return cib.claim(resource);
    }

    /** Whether the resource is promotable. */
    boolean hasRoles(ResourceId resource) {
        return cib.hasRoles(resource);
    }

    /** Whether this call makes its machine an owner. */
    public boolean isClaim(AgentCall call) {
        return switch (claim(new ResourceId(call.resource()))) {
            case START -> call.action() == AgentAction.START || call.action() == AgentAction.MIGRATE_FROM;
            case PROMOTE -> call.action() == AgentAction.PROMOTE;
            case NOTHING -> false;
        };
    }

    /** A counter that grows whenever a service changes state on any machine. */
    public long changes() {
        long sum = 0;
        for (var machine : machineList) {
            sum += machine.services().changes();
        }
        return sum;
    }

    public void afterStep() {
        for (var invariant : stepInvariants) {
            invariant.afterStep(this);
        }
    }

    public boolean isAtRest() {
        try {
            atRest();
            return true;
        } catch (Violation notYet) {
            return false;
        }
    }

    public void atRest() {
        for (var invariant : invariants) {
            invariant.atRest(this);
        }
    }

    void decides(Machine machine, ActionId action) {
        invariants.forEach(invariant -> invariant.decides(machine, action));
    }

    void begins(Machine machine, ActionId action, AgentCall call) {
        invariants.forEach(invariant -> invariant.begins(machine, action, call));
        excuses.begins(machine, call, action.transition() >= FIRST_PRIVATE_TRANSITION);
        if (activates(call)) {
            troubleMaker.moment(Moment.STARTS, machine);
        }
    }

    void ended(Machine machine, AgentCall call, AgentOutcome outcome) {
        invariants.forEach(
                invariant -> invariant.ended(machine, Invariant.operation(call), call.resource(), outcome));
        excuses.ended(machine, call, outcome);
        if (activates(call)) {
            troubleMaker.moment(Moment.ACTIVE, machine);
        }
    }

    private boolean activates(AgentCall call) {
        return isClaim(call) || call.action() == AgentAction.PROMOTE || (call.action() == AgentAction.START
                && claim(new ResourceId(call.resource())) == Claim.NOTHING);
    }

    void stepped(Machine machine, LocalState before, LocalState after) {
        if (!before.phase().getClass().equals(after.phase().getClass())) {
            trace.add(machine, () -> "is now " + after.phase());
        }
    }
}
