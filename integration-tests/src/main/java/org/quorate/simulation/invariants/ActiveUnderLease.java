package org.quorate.simulation.invariants;

import java.util.HashSet;
import java.util.Set;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Promise;
import org.quorate.simulation.world.Services.Truth;
import org.quorate.simulation.world.StoredTerms;
import org.quorate.simulation.world.World;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.PossibleOwner;
import org.quorate.state.ownership.OtherOwner;

/**
 * No at-most-one resource stays active or promoted beyond its machine's lease, budget, drift margin and
 * grace. It meets two limits: the wait that the log has stored for the others, and the longest grace that was
 * ever configured. Resources that need fencing are exempt, and so is one that is arriving by live migration.
 */
public final class ActiveUnderLease implements Invariant {

    /** The shortest lease of any run. A stored wait counts from the start of a lease. */
    private static final long SHORTEST_LEASE = 240_000_000L;

    /**
     * Whether a node has had a resource for which it promised nothing, so that only the stored wait limits
     * it. That is one which a probe finds where none was expected, or in the middle of a move.
     */
    private boolean isUnpromised;

    /** The arrivals that were started in place, until their node has proved that it can kill them. */
    private final Set<Instance> unproved = new HashSet<>();

    private record Instance(ResourceId resource, NodeName node) {

        boolean isWaitedFor(ClusterState state) {
            return StoredTerms.waitedFor(state, resource, node).isPresent()
                    || state.resource(resource).owners().stream()
                            .noneMatch(owner -> owner.node().equals(node));
        }
    }

    @Override
    public void agreed(World world, Agreed entry) {
        entry.before().resources().forEach((id, status) -> status.owners().stream()
                .filter(PossibleOwner::isArriving).map(owner -> new Instance(id, owner.node()))
                .filter(arrival -> hasNoTerms(entry.after(), arrival)).forEach(unproved::add));
        unproved.removeIf(instance -> instance.isWaitedFor(entry.after()));
        isUnpromised |= switch (entry.command()) {
            case Command.TermsTaken taken -> taken.unguarded().stream()
                    .anyMatch(id -> world.cib() == SimulatedCib.MIGRATING
                            || entry.before().resource(id).owners().size() > 1
                            || OtherOwner.isAnyElsewhere(entry.before(), id, taken.node()));
            case Command.ActionResult _,Command.ActionResults _ -> hasFoundAnOwner(entry);
            default -> false;
        };
    }

    private static boolean hasNoTerms(ClusterState state, Instance arrival) {
        return state.resource(arrival.resource()).owners().stream()
                .anyMatch(owner -> owner.node().equals(arrival.node()) && !owner.isArriving()
                        && owner.terms().newest().isEmpty());
    }

    private static boolean hasFoundAnOwner(Agreed entry) {
        return entry.after().resources().entrySet().stream()
                .anyMatch(resource -> resource.getValue().owners().stream().anyMatch(owner -> entry.before()
                        .resource(resource.getKey()).owners().stream()
                        .noneMatch(old -> old.node().equals(owner.node()))));
    }

    @Override
    public void afterStep(World world) {
        long now = world.agenda().now();
        for (var machine : world.machines()) {
            long leaseEnd = machine.longestLease().until();
            // A hypervisor may pause a machine past every deadline. ActiveAtMostOnce still judges it.
            if (now <= leaseEnd || machine.isVirtual() || machine.services().owned().isEmpty()) {
                continue;
            }
            machine.services().owned().forEach((resource, truth) -> {
                long allowed = truth == Truth.HONEST ? allowed(machine, resource) : Promise.FOR_EVER;
                require(allowed >= Promise.FOR_EVER || now <= leaseEnd + allowed,
                        () -> resource + " is active on "
                                + machine + ", whose lease, grace and budget ended at "
                                + (leaseEnd + allowed) / 1e9);
            });
        }
    }

    /** How long the resource may stay after the lease. */
    private long allowed(Machine machine, ResourceId resource) {
        var world = machine.world();
        var timings = world.log().longestTimings();
        long budget = timings.takeoverWait().minus(timings.lease()).toNanos();
        var state = world.log().newest();
        if (state.resource(resource).owners().stream()
                .anyMatch(owner -> owner.node().equals(machine.name()) && owner.isArriving())) {
            return Promise.FOR_EVER;
        }
        var family = world.cib().family(resource);
        boolean isKilled = family.stream()
                .allMatch(member -> world.power().isEndedByWaiting(member, machine.name()))
                && !unproved.contains(new Instance(resource, machine.name()))
                && world.happenings().of(FaultEffect.ESCAPED) == 0 && !isUnpromised;
        long configured = isKilled ? world.longestGrace().withPlannedWork() : Promise.FOR_EVER;
        long stored = StoredTerms.waitedFor(state, resource, machine.name())
                .map(wait -> Math.max(budget, wait.toNanos() - SHORTEST_LEASE)).orElse(Promise.FOR_EVER);
        return Math.min(stored, budget + configured + configured / 100 * 3);
    }
}
