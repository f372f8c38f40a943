package org.quorate.simulation.invariants;

import java.util.stream.Collectors;
import org.quorate.model.Claim;
import org.quorate.model.MetaAttributes;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Phase;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Services.Truth;
import org.quorate.simulation.world.World;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.NodeStatus.Presence;

/** After the faults, every voter is a member and every resource that should run is running. */
public final class EverythingRuns implements Invariant {

    @Override
    public void atRest(World world) {
        for (var machine : world.machines()) {
            if (!world.log().expectedVoters().contains(machine.name())) {
                continue;
            }
            var living = machine.daemon();
            require(living != null && living.loops().local().phase() instanceof Phase.In,
                    () -> machine + " is not a member: "
                            + (living == null ? "its daemon does not run" : living.loops().local().phase()));
        }
        var state = world.log().newest();
        require(world.voterAdmin().isIdle() && state.voters().haveSettled(),
                () -> "a change of voters has not finished: " + state.voters());
        require(state.nodes().values().stream().noneMatch(node -> node.presence() == Presence.LEAVING),
                () -> "a node has not finished leaving: " + state.nodes());
        requireServices(world);
    }

    void requireServices(World world) {
        var state = world.log().newest();
        for (var primitive : state.configuration().instances()) {
            if (primitive.isFenceDevice() || primitive.id().isInstance()) {
                continue;
            }
            boolean isPromotable = world.claim(primitive.id()) == Claim.PROMOTE;
            long running = world.machines().stream()
                    .filter(machine -> runs(state, machine, primitive.id())
                            && (!isPromotable || machine.services().isPromoted(primitive.id())))
                    .count();
            long wanted = isStopped(state, primitive.id()) ? 0 : 1;
            require(running == wanted, () -> primitive.id() + (isPromotable ? " is promoted " : " runs ")
                    + running + " times, wanted " + wanted + "; known: " + state.resource(primitive.id())
                    + "; nodes: " + state.nodes().values()
                            .stream().map(n -> n.presence().toString()).collect(Collectors.joining(" ")));
        }
        requireInstances(world);
    }

    /** A false "not running" counts only if the cluster has heard it. */
    private static boolean runs(ClusterState state, Machine machine, ResourceId id) {
        var truth = machine.services().active().get(id);
        return truth == Truth.HONEST || (truth == Truth.DENIED
                && state.resource(id).on(machine.name()).activity() instanceof Activity.Active);
    }

    /** Unique clone instances run, as far as there are enough nodes, and one of them is promoted. */
    private void requireInstances(World world) {
        var state = world.log().newest();
        var instances = state.configuration().instances().stream().map(Resource::id)
                .filter(ResourceId::isInstance).toList();
        long nodes = world.machines().stream().filter(machine -> isHost(state, machine)).count();
        long wanted = instances.stream().anyMatch(id -> isStopped(state, id))
                ? 0
                : Math.min(instances.size(), nodes);
        var running = world.machines().stream().map(Machine::services)
                .flatMap(services -> services.active().entrySet().stream())
                .filter(active -> active.getValue() == Truth.HONEST && active.getKey().isInstance()).toList();
        var promoted = world.machines().stream().flatMap(m -> m.services().promoted().stream())
                .filter(ResourceId::isInstance).toList();
        require(running.size() == wanted && promoted.size() == Math.min(wanted, 1),
                () -> "of " + instances + " these run: " + running + ", wanted " + wanted
                        + ", and these are promoted: " + promoted);
    }

    /** A leaving node that has stopped its instances may stay a few seconds, only to vote. */
    private static boolean isHost(ClusterState state, Machine machine) {
        var node = state.nodes().get(machine.name());
        return node != null && node.isMember() && node.traits().kind() == Kind.NODE
                && (node.presence() != Presence.LEAVING
                        || machine.services().active().keySet().stream().anyMatch(ResourceId::isInstance));
    }

    static boolean isStopped(ClusterState state, ResourceId id) {
        return MetaAttributes.unconditional(state.configuration(), id, "target-role")
                .filter("Stopped"::equals).isPresent();
    }
}
