package org.quorate.simulation.invariants;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.OrderedAction;
import org.quorate.model.ResourceId;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Promise;
import org.quorate.simulation.world.Services.Truth;
import org.quorate.simulation.world.World;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.work.ActionId;

/**
 * Mandatory orders hold. The first resource is running or promoted when the second starts, on the same
 * machine if they are colocated. The second stops before the first. A service that crashed is not a
 * violation, nor is an unmanaged one, which counts as running where its probe failed. Nor is the stop that
 * clears a possible owner, where the resource does not run and the log says so. Nor is a first
 * resource that was paused after its node had decided the start: a lease can also end during any start.
 */
public final class OrderHolds implements Invariant {

    /** The configuration under which each action was first adopted. A slow node performs it later. */
    private final Map<ActionId, Configuration> adoptedUnder = new HashMap<>();
    /** What ran on its node when that decided each action, and what of it was promoted. */
    private final Map<ActionId, Ran> atDecision = new HashMap<>();

    private record Ran(Set<ResourceId> active, Set<ResourceId> promoted) {}

    @Override
    public void decides(Machine machine, ActionId action) {
        atDecision.put(action, new Ran(Set.copyOf(machine.services().active().keySet()),
                Set.copyOf(machine.services().promoted())));
    }

    private boolean wasPausedSince(Machine machine, ActionId action, ResourceId first,
            boolean isOfPromotion) {
        var ran = atDecision.get(action);
        return ran != null && machine.services().paused().contains(first)
                && (isOfPromotion ? ran.promoted() : ran.active()).contains(first);
    }

    @Override
    public void agreed(World world, Invariant.Agreed entry) {
        if (entry.command() instanceof Command.AdoptTransition) {
            entry.after().progress().transition().actions()
                    .forEach(action -> adoptedUnder.putIfAbsent(action.id(), entry.after().configuration()));
        }
    }

    @Override
    public void begins(Machine machine, ActionId action, AgentCall call) {
        var living = machine.daemon();
        if (living == null) {
            return;
        }
        var configuration = living.state().configuration();
        var resource = new ResourceId(call.resource());
        for (var constraint : configuration.constraints()) {
            if (constraint instanceof Constraint.Order order && order.kind() == Constraint.Kind.MANDATORY
                    && order.then().action() == OrderedAction.START) {
                boolean isOfPromotion = order.first().action() == OrderedAction.PROMOTE;
                var first = configuration.primitivesOf(order.first().resource());
                var then = configuration.primitivesOf(order.then().resource());
                if (call.action() == AgentAction.START && then.contains(resource)) {
                    first.stream().filter(
                            id -> !Promise.isUnmanaged(adoptedUnder.getOrDefault(action, configuration), id))
                            .filter(id -> !wasPausedSince(machine, action, id, isOfPromotion))
                            .forEach(id -> requireThere(machine, id, resource,
                                    areTogether(order, configuration), isOfPromotion));
                } else if (first.contains(resource) && (isOfPromotion
                        ? call.action() == AgentAction.DEMOTE
                        : call.action() == AgentAction.STOP
                                && !isKnownAbsent(machine, living.state(), resource))) {
                    requireGone(machine, resource, then);
                }
            }
        }
    }

    private static boolean isKnownAbsent(Machine machine, ClusterState state, ResourceId resource) {
        return !machine.services().isActive(resource)
                && state.resource(resource).on(machine.name()).activity() instanceof Activity.Inactive;
    }

    private static boolean areTogether(Constraint.Order order, Configuration configuration) {
        return configuration.constraints().stream()
                .anyMatch(c -> c instanceof Constraint.Colocation with
                        && with.dependent().resource().equals(order.then().resource())
                        && with.primary().resource().equals(order.first().resource()));
    }

    private void requireThere(Machine machine, ResourceId first, ResourceId then, boolean together,
            boolean isOfPromotion) {
        boolean holds = machine.world().machines().stream().filter(m -> !together || m == machine)
                .anyMatch(m -> (isOfPromotion ? m.services().isPromoted(first) : m.services().isActive(first))
                        || m.services().hasDied(first) || m.behaviour().hasLied());
        require(holds || Promise.isUnmanaged(machine.world().log().newest().configuration(), first),
                () -> then + " is started on " + machine + " though " + first
                        + (isOfPromotion ? " is not promoted " : " does not run ")
                        + (together ? "there" : "anywhere"));
    }

    private void requireGone(Machine machine, ResourceId first, List<ResourceId> thens) {
        for (var then : thens) {
            require(machine.services().active().get(then) != Truth.HONEST || machine.behaviour().hasLied(),
                    () -> first + " is stopped, or demoted, on " + machine + " though " + then
                            + " still runs there");
        }
    }
}
