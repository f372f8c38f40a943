package org.quorate.simulation.world;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Timings;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEvent;
import org.quorate.state.ClusterState;
import org.quorate.state.PossibleOwner;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.ownership.Owners;

/**
 * The {@link Promise} of each resource on one machine, and the end of the lease that it counts from. A
 * promise gets weaker with any state that the node applies. It gets stronger only once the node has confirmed
 * its terms.
 */
public final class Promises {

    /** A clock that is 1 % fast ends a grace early. */
    private static final int DRIFT_PERCENT = 2;
    /** Deadlines reach the guardian in whole milliseconds. */
    private static final long ROUNDING = 2_000_000;

    /** What is known of one resource. */
    private static final class Kept {

        final ResourceId resource;
        Promise promise = Promise.NONE;
        long leaseEnd;
        /** The length of the lease that last covered it. */
        long lease;
        /** Whether the lease of the current incarnation covers it. */
        boolean isRenewed;
        /** Whether the current incarnation has probed it. An early end of that lease then counts too. */
        boolean isProbed;

        Kept(ResourceId resource) {
            this.resource = resource;
        }
    }

    private final Machine machine;
    private final Map<ResourceId, Kept> kept = new HashMap<>();
    private ClusterState applied = ClusterState.EMPTY;
    private NodeEvent.@Nullable LeaseHeld lease;
    private long leaseEnd;
    private long allowedLease = Timings.DEFAULT.lease().toNanos();
    /** The incarnation under which the node acts. The lease of one that it has given up covers nothing. */
    private Incarnation incarnation = Incarnation.NONE;

    Promises(Machine machine) {
        this.machine = machine;
    }

    /** Takes note of what weakens a promise, before the node reacts to it. */
    void before(NodeEvent event) {
        switch (event) {
            case NodeEvent.Applied(var state) -> {
                applied = state;
                allowedLease = Owners.timings(state.configuration()).lease().toNanos();
                if (lease != null) {
                    endLeaseBy(endOf(lease));
                }
                var status = state.nodes().get(machine.name());
                if (status != null && !status.isMember() && status.incarnation().equals(incarnation)) {
                    endLeaseBy(machine.world().agenda().now());
                }
                review(this::weaken);
            }
            case NodeEvent.LeaseHeld held -> endLeaseBy(endOf(held));
            case NodeEvent.LeaseEnded _,NodeEvent.DeclaredLost _ ->
                endLeaseBy(machine.world().agenda().now());
            default -> {
            }
        }
    }

    /** Takes note of what strengthens a promise, after the node's reaction has taken effect. */
    void after(List<NodeEvent> events, Incarnation now) {
        if (!now.equals(incarnation)) {
            if (!incarnation.equals(Incarnation.NONE)) {
                endLeaseBy(machine.world().agenda().now());
            }
            incarnation = now;
            kept.values().forEach(known -> known.isProbed = false);
            review(this::renew);
        }
        events.forEach(this::after);
    }

    private void after(NodeEvent event) {
        if (event instanceof NodeEvent.LeaseHeld held) {
            boolean isNew = lease == null || !lease.mine().equals(held.mine());
            lease = held;
            leaseEnd = endOf(held);
            if (isNew) {
                review(this::renew);
            }
            kept.values().stream().filter(known -> known.isRenewed)
                    .forEach(known -> known.leaseEnd = leaseEnd);
        } else if (event instanceof NodeEvent.Applied) {
            review(this::renew);
        }
    }

    /** The node gives its incarnation up. The effects that follow in the same step have no lease. */
    void incarnationEnded() {
        endLeaseBy(machine.world().agenda().now());
    }

    /** A probe's result may be agreed at any time, and then the others wait only for the present lease. */
    public void probed(ResourceId resource) {
        var known = kept.get(resource);
        if (known != null && lease != null) {
            known.isProbed = true;
            known.leaseEnd = Math.min(known.leaseEnd, leaseEnd - extraBudget(known));
        }
    }

    /** What is held over keeps its isolation budget, which is two thirds of its lease. */
    private long extraBudget(Kept known) {
        return known.isRenewed ? 0 : Math.max(0, known.lease - allowedLease) * 2 / 3;
    }

    /** The daemon has ended. After a planned restart's exit, what has a deadline has the window on top. */
    void daemonEnded(Duration window) {
        lease = null;
        incarnation = Incarnation.NONE;
        for (var known : kept.values()) {
            known.leaseEnd += known.isRenewed && known.promise.stops() < Promise.FOR_EVER
                    ? window.toNanos()
                    : 0;
            known.isRenewed = false;
            known.isProbed = false;
        }
    }

    /** A lease is no longer than the applied configuration allows. */
    private long endOf(NodeEvent.LeaseHeld held) {
        long shorter = held.lease().toNanos() - allowedLease;
        return machine.clock().worldAt(held.untilBootNanos() - Math.max(0, shorter));
    }

    private void endLeaseBy(long end) {
        leaseEnd = Math.min(leaseEnd, end);
        kept.values().stream().filter(known -> known.isRenewed || known.isProbed)
                .forEach(known -> known.leaseEnd = Math.min(known.leaseEnd, end - extraBudget(known)));
    }

    private interface Review {

        void of(Kept known, List<PossibleOwner> owners, Promise promise);
    }

    private void review(Review review) {
        for (var resource : machine.world().cib().services()) {
            var owners = applied.resource(resource).owners().stream()
                    .filter(owner -> owner.node().equals(machine.name())).toList();
            review.of(kept.computeIfAbsent(resource, Kept::new), owners,
                    owners.isEmpty() ? withoutOwner(resource) : Promise.of(applied, resource, machine));
        }
    }

    /** An unpromoted instance has no owner. Only maintenance promises it something. */
    private Promise withoutOwner(ResourceId resource) {
        return machine.services().isActive(resource)
                && machine.world().claim(resource) == Claim.PROMOTE
                && !machine.services().isPromoted(resource)
                && Promise.isUnmanaged(applied.configuration(), resource) ? Promise.UNTOUCHED : Promise.NONE;
    }

    /** Another possible owner rules a pause out, also for a resource that is about to be unmanaged. */
    private void weaken(Kept known, List<PossibleOwner> owners, Promise promise) {
        var weaker = known.promise.orWeaker(promise);
        known.promise = owners.isEmpty() || isSoleOwner(known.resource) ? weaker : weaker.withoutPause();
    }

    private void renew(Kept known, List<PossibleOwner> owners, Promise promise) {
        var held = lease != null && lease.mine().equals(incarnation) ? lease : null;
        var mine = owners.stream()
                .filter(owner -> held != null && owner.incarnation().equals(held.mine()) && !owner.isLost())
                .findFirst();
        known.isRenewed = held != null && (owners.isEmpty()
                || (mine.isPresent() && (known.isRenewed || isSoleOwner(known.resource))));
        if (known.isRenewed) {
            known.leaseEnd = leaseEnd;
            known.lease = allowedLease;
            if (leaseEnd > machine.world().agenda().now()
                    && mine.stream().allMatch(StoredTerms::areConfirmed)) {
                known.promise = promise;
            }
        }
    }

    /** What is held over is not given back while another node may own it. */
    private boolean isSoleOwner(ResourceId resource) {
        return !OtherOwner.isAnyElsewhere(applied, resource, machine.name());
    }

    /** The newest state that the node has applied. */
    public ClusterState applied() {
        return applied;
    }

    public Promise of(ResourceId resource) {
        var known = kept.get(resource);
        return known == null ? Promise.NONE : known.promise;
    }

    /** The end of the last lease that covered the resource, in true time. */
    public long leaseEnd(ResourceId resource) {
        var known = kept.get(resource);
        return known == null ? 0 : known.leaseEnd;
    }

    /** Whether that part of the resource's promise has run out. */
    public boolean isOver(ResourceId resource, ToLongFunction<Promise> part) {
        var promise = of(resource);
        return (promise.equals(Promise.NONE) && !isCovered(resource))
                || hasPassed(part.applyAsLong(promise), leaseEnd(resource));
    }

    private boolean isCovered(ResourceId resource) {
        var known = kept.get(resource);
        return known != null && known.isRenewed
                && applied.resource(resource).owners().stream()
                        .anyMatch(owner -> owner.node().equals(machine.name()));
    }

    /** Whether any clock can have counted that length since that time. */
    public boolean hasPassed(long length, long since) {
        return machine.world().agenda().now() >= since + length - length / 100 * DRIFT_PERCENT - ROUNDING;
    }

    public String describe(ResourceId resource) {
        return "its lease ended at " + leaseEnd(resource) / 1e9 + ", with " + of(resource);
    }
}
