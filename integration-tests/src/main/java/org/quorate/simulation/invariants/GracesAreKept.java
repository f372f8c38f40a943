package org.quorate.simulation.invariants;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.simulation.world.Harm;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Promise;
import org.quorate.simulation.world.World;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Work;

/**
 * No node is fenced or reset inside its grace, and nothing is taken from it. A failed stop is fenced at once,
 * and so is a machine that was found off during its absence.
 */
public final class GracesAreKept implements Invariant {

    /** When each node that is away was lost, or left. */
    private final Map<NodeName, Long> awaySince = new HashMap<>();
    private final Set<NodeName> failedToStop = new HashSet<>();
    private final Set<NodeName> foundOff = new HashSet<>();

    @Override
    public void foundOff(Machine machine) {
        foundOff.add(machine.name());
    }

    @Override
    public void ended(Machine machine, String operation, String resource, AgentOutcome outcome) {
        if (operation.equals("stop_0") && outcome.code() != ExitCode.OK) {
            failedToStop.add(machine.name());
        }
    }

    @Override
    public void agreed(World world, Agreed entry) {
        entry.after().nodes().forEach((name, node) -> {
            if (node.isMember()) {
                awaySince.remove(name);
                foundOff.remove(name);
            } else {
                awaySince.putIfAbsent(name, world.agenda().now());
            }
        });
        for (var action : entry.newActions()) {
            if (action.work() instanceof Work.Fence fence) {
                fenced(world.machine(fence.target()), entry.before());
            } else if (action.work() instanceof Work.Run run && world.claim(run.resource()) != Claim.NOTHING
                    && Claims.isMadeBy(entry.before(), run)) {
                OtherOwner.of(entry.before(), run).stream()
                        .filter(other -> awaySince.containsKey(other.owner().node()))
                        .forEach(other -> requireGraceOver(world.machine(other.owner().node()),
                                other.resource(),
                                run.key() + " " + run.resource() + " on " + run.node()));
            }
        }
    }

    private void fenced(Machine target, ClusterState state) {
        if (failedToStop.contains(target.name()) || !state.nodes().containsKey(target.name())) {
            return;
        }
        requireAway(target, Promise.beforeFencing(state.configuration()), "fencing");
        target.world().cib().services().stream()
                .filter(resource -> state.resource(resource).owners().stream()
                        .anyMatch(owner -> owner.node().equals(target.name())))
                .forEach(resource -> requireGraceOver(target, resource, "fencing"));
    }

    /** An unmanaged resource has no end of its grace, unless a managed one needs its node to be fenced. */
    private void requireGraceOver(Machine owner, ResourceId resource, String what) {
        var promise = owner.promises().of(resource);
        var configuration = owner.world().log().newest().configuration();
        boolean mayBeManaged = promise.equals(Promise.UNTOUCHED) && !owner.world().cib().services().stream()
                .allMatch(any -> owner.world().cib().family(any).stream()
                        .anyMatch(member -> Promise.isUnmanaged(configuration, member)));
        requireAway(owner, mayBeManaged ? 0 : promise.grace(), what);
    }

    private void requireAway(Machine machine, long grace, String what) {
        var since = awaySince.get(machine.name());
        require(since != null
                && (foundOff.contains(machine.name()) || machine.promises().hasPassed(grace, since)),
                () -> what + " is adopted, and " + machine
                        + (since == null ? " is a member" : " is away only since " + since / 1e9)
                        + " with a grace of " + grace / 1e9);
    }

    @Override
    public void harms(Machine machine, ResourceId resource, Harm harm) {
        require(harm != Harm.RESET || machine.promises().isOver(resource, Promise::stops),
                () -> machine + " is reset for " + resource + "; " + machine.promises().describe(resource));
    }
}
