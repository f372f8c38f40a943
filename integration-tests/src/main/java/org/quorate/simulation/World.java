package org.quorate.simulation;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standings;
import org.quorate.membership.Timings;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState;
import org.quorate.simulation.Invariant.Agreed;
import org.quorate.simulation.Trouble.Moment;
import org.quorate.state.ActionId;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.Owners;
import org.quorate.state.MembershipFacts;

/** A whole simulated cluster and its environment. */
final class World {

    /** One entry in this many is applied by every machine. For the others the first result is reused. */
    private static final long REAPPLY_EVERY = 8;

    /** The size of the cache of membership facts; a power of two. */
    private static final int CACHED_STATES = 16;

    private record CachedFacts(ClusterState state, Standings standings, SortedSet<Owner> members) {}

    /** The result of an entry's first application. */
    private record FirstApplication(Agreed agreed, Applied applied) {

        /** Whether the result can be reused: the entry and the previous state are the same objects. */
        @SuppressWarnings("ReferenceEquality")
        boolean isReusable(ClusterState before, Entry.Ordered ordered) {
            return before == agreed.before() && ordered == agreed.entry()
                    && agreed.index() % REAPPLY_EVERY != 0;
        }
    }

    private final Agenda agenda = new Agenda();
    private final Trace trace;
    private final Dice dice;
    private final Seams seams;
    private final Network network;
    private final SortedMap<NodeName, Machine> machines = new TreeMap<>();
    private final SortedSet<NodeName> voters;
    private final Operator operator = new Operator(this);
    private final CommitObserver observer = new CommitObserver(this);
    private final TroubleMaker troubleMaker;
    private final List<Invariant> invariants;
    private final List<Invariant> stepInvariants;
    private final Map<Long, FirstApplication> log = new HashMap<>();
    private ClusterState newest = ClusterState.EMPTY;
    private final List<Machine> machineList;
    private final @Nullable CachedFacts[] facts = new CachedFacts[CACHED_STATES];
    private Timings longestTimings = Timings.DEFAULT;
    private final VoterAdministrator voterAdmin = new VoterAdministrator(this);
    private final Cib cib;
    private final FencingSetup power;
    private final PowerSwitch powerSwitch;
    private final Happenings happenings = new Happenings();
    private Machine applier;
    private long quietSince;

    World(Scenario scenario, Seams seams, List<Invariant> invariants, Trace.Reader reader) {
        this.seams = seams;
        this.invariants = invariants;
        cib = scenario.cib();
        power = scenario.power();
        powerSwitch = new PowerSwitch(this, Dice.of(scenario.seed() * 31));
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
        applier = machineList.getFirst();
        troubleMaker = new TroubleMaker(this, Simulation.calmFrom(scenario));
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

    VoterAdministrator voterAdmin() {
        return voterAdmin;
    }

    FencingSetup power() {
        return power;
    }

    PowerSwitch powerSwitch() {
        return powerSwitch;
    }

    /** Counts a fault that took effect. */
    void happened(Enum<?> what) {
        happenings.note(what);
    }

    Happenings happenings() {
        return happenings;
    }

    void off(Machine machine) {
        invariants.forEach(invariant -> invariant.off(machine));
    }

    /** The machine that last applied an entry. */
    Machine applier() {
        return applier;
    }

    /** The voters of the newest list. */
    SortedSet<NodeName> newestVoters() {
        return newest.voters().areKnown() ? newest.voters().names() : voters;
    }

    Standings standings(ClusterState state) {
        return facts(state).standings();
    }

    SortedSet<Owner> members(ClusterState state) {
        return facts(state).members();
    }

    /** Caches the membership facts of a state, which machines at the same index share. */
    @SuppressWarnings("ReferenceEquality")
    private CachedFacts facts(ClusterState state) {
        int place = (int) state.position().index() & (CACHED_STATES - 1);
        var known = facts[place];
        if (known == null || known.state() != state) {
            known = new CachedFacts(state, MembershipFacts.standings(state, voters),
                    MembershipFacts.members(state));
            facts[place] = known;
        }
        return known;
    }

    Agenda agenda() {
        return agenda;
    }

    Trace trace() {
        return trace;
    }

    /** The random stream for choices during the run. */
    Dice dice() {
        return dice;
    }

    Seams seams() {
        return seams;
    }

    Network network() {
        return network;
    }

    Operator operator() {
        return operator;
    }

    TroubleMaker troubleMaker() {
        return troubleMaker;
    }

    SortedSet<NodeName> voters() {
        return voters;
    }

    List<Machine> machines() {
        return machineList;
    }

    Machine machine(NodeName name) {
        var machine = machines.get(name);
        if (machine == null) {
            throw new IllegalArgumentException("no machine " + name);
        }
        return machine;
    }

    /** The state after the newest entry that any machine has applied. */
    ClusterState newest() {
        return newest;
    }

    long newestIndex() {
        return newest.position().index();
    }

    /** The time of the last commit. */
    long quietSince() {
        return quietSince;
    }

    /** The longest timings that have been in force during the run. */
    Timings longestTimings() {
        return longestTimings;
    }

    /** The action that makes a machine the resource's owner. */
    Claim claim(ResourceId resource) {
        return cib.claim(resource);
    }

    /** Whether the resource is promotable. */
    boolean hasRoles(ResourceId resource) {
        return cib.hasRoles(resource);
    }

    /** Whether this call makes its machine an owner. */
    boolean isClaim(AgentCall call) {
        return switch (claim(new ResourceId(call.resource()))) {
            case START -> call.action() == AgentAction.START || call.action() == AgentAction.MIGRATE_FROM;
            case PROMOTE -> call.action() == AgentAction.PROMOTE;
            case NOTHING -> false;
        };
    }

    /** A counter that grows whenever a service changes state on any machine. */
    long changes() {
        long sum = 0;
        for (var machine : machineList) {
            sum += machine.services().changes();
        }
        return sum;
    }

    void afterStep() {
        for (var invariant : stepInvariants) {
            invariant.afterStep(this);
        }
    }

    boolean isAtRest() {
        try {
            atRest();
            return true;
        } catch (Violation notYet) {
            return false;
        }
    }

    void atRest() {
        for (var invariant : invariants) {
            invariant.atRest(this);
        }
    }

    Applied apply(Machine machine, long index, ClusterState before, Entry.Ordered ordered) {
        applier = machine;
        var known = log.get(index);
        if (known != null && known.isReusable(before, ordered)) {
            return known.applied();
        }
        var applied = seams.apply(before, index, ordered.command());
        if (known == null) {
            var agreed = new Agreed(index, ordered, before, applied.state());
            log.put(index, new FirstApplication(agreed, applied));
            newest = applied.state();
            quietSince = agenda.now();
            if (!newest.configuration().equals(before.configuration())) {
                var timings = Owners.timings(newest.configuration());
                longestTimings = timings.failureDetection().compareTo(longestTimings.failureDetection()) > 0
                        ? timings
                        : longestTimings;
            }
            trace.add(machine,
                    () -> index + " " + CommandText.of(ordered.command()) + " -> " + applied.outcome());
            invariants.forEach(invariant -> invariant.agreed(this, agreed));
            observer.committed(ordered.command(), applied);
        } else {
            invariants.forEach(invariant -> invariant.applied(machine, known.agreed(), applied.state()));
            return known.applied();
        }
        return applied;
    }

    void begins(Machine machine, ActionId action, AgentCall call) {
        invariants.forEach(invariant -> invariant.begins(machine, action, call));
        if (activates(call)) {
            troubleMaker.moment(Moment.STARTS, machine);
        }
    }

    void ended(Machine machine, AgentCall call, AgentOutcome outcome) {
        invariants.forEach(
                invariant -> invariant.ended(machine, Invariant.operation(call), call.resource(), outcome));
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
