package org.quorate.simulation.world;

import java.util.HashSet;
import java.util.Set;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Warrant;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Work;

/** The things that have happened in a run and that justify stopping a service. */
public final class Excuses {

    private final World world;
    /** The services that have failed or were given up, or run together with one, until they start again. */
    private final Set<Service> broken = new HashSet<>();
    /** The services for which another node's claim, or a fencing, was adopted, until they start again. */
    private final Set<Service> givenAway = new HashSet<>();
    private boolean mayMove;

    private record Service(NodeName node, ResourceId resource) {

        Service(Machine machine, ResourceId resource) {
            this(machine.name(), resource.resource());
        }
    }

    Excuses(World world) {
        this.world = world;
    }

    /** Whether anything has happened for which the DC may stop, demote or move a service. */
    public boolean mayMove() {
        return mayMove;
    }

    public boolean isBroken(Machine machine, ResourceId resource) {
        return broken.contains(new Service(machine, resource)) || machine.behaviour().hasLied();
    }

    public boolean isGivenAway(Machine machine, ResourceId resource) {
        return givenAway.contains(new Service(machine, resource));
    }

    /** The operator has asked for something that can move services. */
    public void asked() {
        mayMove = true;
    }

    /** The service or one of its agents has failed, or the node has rightly given it up. */
    void broke(Machine machine, ResourceId resource) {
        mayMove = true;
        world.cib().family(resource).forEach(member -> broken.add(new Service(machine, member)));
    }

    /** A node that serves by itself takes nothing back from the log, even if the log has seen it join. */
    void begins(Machine machine, AgentCall call, boolean isPrivate) {
        mayMove |= isPrivate && call.action() == AgentAction.START;
        if (call.action() == AgentAction.START || world.isClaim(call)) {
            var service = new Service(machine, new ResourceId(call.resource()));
            broken.remove(service);
            var known = world.log().newest().nodes().get(machine.name());
            if (!isPrivate && known != null && known.isMember()) {
                givenAway.remove(service);
            }
        }
    }

    void ended(Machine machine, AgentCall call, AgentOutcome outcome) {
        var resource = new ResourceId(call.resource());
        var operation = Invariant.operation(call);
        var expected = !operation.equals("monitor_0")
                ? expected(machine, operation, call.resource())
                : machine.services().isPromoted(resource)
                        ? ExitCode.PROMOTED
                        : machine.services().isActive(resource) ? ExitCode.OK : ExitCode.NOT_RUNNING;
        if (outcome.code() != expected
                || (call.action() != AgentAction.MONITOR && machine.behaviour().hasLied())) {
            broke(machine, resource);
        }
    }

    void agreed(Invariant.Agreed entry) {
        var state = entry.after();
        switch (entry.command()) {
            case Command.AdoptTransition _ -> state.progress().transition().actions().stream()
                    .filter(action -> !state.progress().hasEnded(action))
                    .forEach(action -> adopted(state, action.work()));
            case Command.ConfirmDead dead -> fenced(dead.node());
            case Command.WentAlone went when went.warrant() != Warrant.OUT ->
                state.voters().awaited().forEach(other -> fenced(other.name()));
            case Command.NodeLost _ -> mayMove |= world.hasRoles(SimulatedCib.DB);
            // The services may have been placed before this node came, and may prefer it.
            case Command.NodeJoined joined -> mayMove |= !entry.before().nodes().containsKey(joined.node())
                    && !entry.before().resources().isEmpty();
            case Command.NodeLeaving _,Command.ChangeVoters _ -> mayMove = true;
            default -> {
            }
        }
    }

    private void adopted(ClusterState state, Work work) {
        if (work instanceof Work.Fence fence) {
            fenced(fence.target());
        } else if (work instanceof Work.Run run && Claims.isMadeBy(state, run)) {
            for (var other : OtherOwner.of(state, run)) {
                if (other.owner().isLost() && !other.owner().node().equals(run.node())) {
                    giveAway(world.machine(other.owner().node()), other.resource());
                }
            }
        }
    }

    private void fenced(NodeName node) {
        world.cib().services().forEach(resource -> giveAway(world.machine(node), resource));
    }

    private void giveAway(Machine machine, ResourceId resource) {
        mayMove = true;
        world.cib().family(resource).forEach(member -> givenAway.add(new Service(machine, member)));
    }

    /** The exit code of an operation on a healthy resource. */
    public static ExitCode expected(Machine machine, String operation, String resource) {
        return machine.world().hasRoles(new ResourceId(resource))
                && operation.equals(SimulatedCib.MONITOR_OF_PROMOTED) ? ExitCode.PROMOTED : ExitCode.OK;
    }
}
