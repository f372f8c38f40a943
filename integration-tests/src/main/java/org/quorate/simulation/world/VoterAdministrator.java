package org.quorate.simulation.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.MetaAttributes;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Voter;
import org.quorate.state.VoterChange;

/**
 * An administrator who adds, removes and replaces voters as documented. It retries the command until it is
 * accepted, sets the machine up under its awaited number, and starts its daemon.
 */
public final class VoterAdministrator {

    private static final long LOOK_EVERY = 400_000_000L;
    private static final long LIMIT = 3_000_000_000L;
    /** After this long without a commit, nothing counts as in progress. */
    private static final long SETTLED = 1_000_000_000L;
    /** The number of attempts before the administrator confirms a machine without a disk as dead. */
    private static final int ATTEMPTS_BEFORE_CONFIRM = 12;
    /**
     * The number of attempts before the administrator removes an awaited voter, whose join the missing voter
     * may be blocking.
     */
    private static final int ATTEMPTS_BEFORE_REMOVAL = 4;
    private static final Origin ORIGIN = new Origin("root", "n1", "simulation");

    /** The requested change of a voter. */
    private enum Wish {
        COMES, GOES, RETURNS
    }

    /** @param after the voter's number when the task began; 0 for none */
    private record Task(Wish wish, int after, long startAfter) {}

    private final World world;
    private final Map<NodeName, Task> tasks = new TreeMap<>();
    private long patience = Long.MAX_VALUE;
    private long keys;
    private int round;
    private int patient;

    VoterAdministrator(World world) {
        this.world = world;
    }

    public boolean isIdle() {
        return tasks.isEmpty();
    }

    void add(NodeName node, long startAfter) {
        begin(node, new Task(Wish.COMES, world.machine(node).disk().number, startAfter));
    }

    void remove(NodeName node) {
        begin(node, new Task(Wish.GOES, 0, 0));
    }

    void replace(NodeName node, long startAfter) {
        begin(node, new Task(Wish.RETURNS, world.machine(node).disk().number, startAfter));
    }

    /** Starts daemons without delay from now on, because the faults are over. */
    void hurry() {
        patience = 0;
        for (var machine : world.machines()) {
            var awaited = world.log().newest().voters().awaited(machine.name());
            if (awaited.isPresent() && awaited.get().number() == machine.disk().number
                    && machine.disk().canBegin()) {
                start(machine);
            }
        }
    }

    private void begin(NodeName node, Task task) {
        boolean works = !tasks.isEmpty();
        tasks.putIfAbsent(node, task);
        if (!works) {
            look();
        }
    }

    private void look() {
        for (var entry : List.copyOf(tasks.entrySet())) {
            pursue(entry.getKey(), entry.getValue());
        }
        if (!tasks.isEmpty()) {
            world.agenda().in(LOOK_EVERY, this::look);
        }
    }

    private void pursue(NodeName node, Task task) {
        var voters = world.log().newest().voters();
        var machine = world.machine(node);
        var awaited = voters.awaited(node);
        boolean listed = world.log().newestVoters().contains(node);
        if (awaited.isPresent() && task.wish() != Wish.GOES) {
            if (awaited.get().number() != machine.disk().number || !machine.disk().canBegin()) {
                machine.crash();
                machine.setUp(awaited.get().number());
                world.agenda().in(Math.min(task.startAfter(), patience), () -> start(machine));
            }
            return;
        }
        switch (task.wish()) {
            case COMES -> {
                if (listed) {
                    tasks.remove(node);
                } else if (tasks.values().stream().noneMatch(other -> other.wish() == Wish.RETURNS)) {
                    ask(node, new VoterChange.Add(node, Kind.NODE, SimulatedVoterKeeper.place(node),
                            links(node)));
                }
            }
            case RETURNS -> {
                var now = voters.listed().get(node);
                if (now != null && now.voter().number() > task.after()) {
                    tasks.remove(node);
                } else if (listed) {
                    hurry(node, machine);
                    ask(node, new VoterChange.Replace(node, "", List.of()));
                } else {
                    ask(node, new VoterChange.Add(node, machine.kind(), SimulatedVoterKeeper.place(node),
                            links(node)));
                }
            }
            case GOES -> stopAndRemove(node, machine, listed);
        }
    }

    /** Confirms the node dead, and removes awaited voters that cannot join while it is missing. */
    private void hurry(NodeName node, Machine machine) {
        patient++;
        if (patient % ATTEMPTS_BEFORE_CONFIRM == 0 && !machine.disk().canBegin()) {
            requireThatItMayStillRun(node);
            if (!machine.services().owned().isEmpty()) {
                // A service can migrate to a machine without a daemon. Only a reboot makes the word true.
                machine.crash();
                machine.boot();
            }
            world.operator().confirmDead(node);
        }
        if (patient % ATTEMPTS_BEFORE_REMOVAL == 0) {
            world.log().newest().voters().awaited()
                    .forEach(other -> ask(other.name(), new VoterChange.Remove(other.name())));
        }
    }

    /**
     * Checks that a lost voter is no longer a possible owner once all its resources have long been running
     * elsewhere. Otherwise its replacement would wait forever. Resources that may run on several nodes keep
     * it as an owner, but block nothing. The source of a migration may need fencing. Or it
     * was lost while the resource was on its way, and nobody has taken over from it.
     */
    private void requireThatItMayStillRun(NodeName node) {
        var newest = world.log().newest();
        var known = newest.nodes().get(node);
        if (known == null || known.isMember()) {
            return;
        }
        var owned = newest.resources().entrySet().stream().filter(
                entry -> entry.getValue().owners().stream()
                        .anyMatch(owner -> owner.node().equals(node) && !owner.requiresFencing()
                                && entry.getValue().owners().stream()
                                        .anyMatch(other -> !(owner
                                                .standing() instanceof PossibleOwner.Standing.Ended ended)
                                                || other.grantedAt() > ended.at())))
                .filter(entry -> MetaAttributes.exclusivity(newest.configuration(),
                        entry.getKey()) == Exclusivity.AT_MOST_ONE)
                .toList();
        boolean runsElsewhere = owned.stream().allMatch(entry -> entry.getValue().nodes().entrySet().stream()
                .anyMatch(there -> !there.getKey().equals(node)
                        && there.getValue().activity() instanceof Activity.Active(var role)
                        && (role == Role.PROMOTED || world.claim(entry.getKey()) != Claim.PROMOTE)))
                && world.log().quietSince() < world.agenda().now() - SETTLED && hasNoPendingActions(newest);
        if (!owned.isEmpty() && runsElsewhere) {
            throw new Violation("LostVoterIsReplaceable",
                    node + " cannot be replaced, because it is still a possible owner of "
                            + owned);
        }
    }

    /**
     * Whether no action is pending. A quiet log is not enough: without a majority, adopted actions may still
     * be waiting.
     */
    private static boolean hasNoPendingActions(ClusterState state) {
        return state.progress().transition().actions().stream().allMatch(state.progress()::hasEnded);
    }

    /** Stops the node, removes it, and then wipes its data. */
    private void stopAndRemove(NodeName node, Machine machine, boolean listed) {
        if (!listed) {
            machine.crash();
            machine.disk().health = Disk.Health.WIPED;
            tasks.remove(node);
            return;
        }
        var known = world.log().newest().nodes().get(node);
        if (known != null && known.isMember()) {
            var living = machine.daemon();
            if (living != null) {
                machine.staysDown();
                machine.askToLeave();
            }
        } else {
            if (machine.daemon() == null && ++patient % ATTEMPTS_BEFORE_CONFIRM == 0) {
                machine.unplug();
                world.operator().confirmDead(node);
            }
            ask(node, new VoterChange.Remove(node));
        }
    }

    private static void start(Machine machine) {
        if (machine.isPowered()) {
            machine.startDaemon();
        } else {
            machine.boot();
        }
    }

    private static List<String> links(NodeName node) {
        return List.of(node + ":7001");
    }

    /** Submits the command. Attempts rotate over the machines whose daemon runs. */
    private void ask(NodeName about, VoterChange change) {
        var machines = world.machines().stream()
                .filter(machine -> !machine.name().equals(about) && machine.daemon() != null).toList();
        if (machines.isEmpty()) {
            return;
        }
        var machine = machines.get(round++ % machines.size());
        var living = machine.daemon();
        if (living == null) {
            return;
        }
        var command = new Command.ChangeVoters("voters" + ++keys, machine.clock().wall(), ORIGIN, -1,
                atSetUp(), change);
        living.life().run(() -> living.submit(command, LIMIT,
                answer -> world.trace().add("op", () -> change + " " + answer)));
    }

    List<Voter> atSetUp() {
        var voters = new ArrayList<Voter>();
        world.voters().forEach(name -> voters.add(new Voter(name, world.machine(name).kind(), 1,
                SimulatedVoterKeeper.place(name), links(name))));
        return voters;
    }
}
