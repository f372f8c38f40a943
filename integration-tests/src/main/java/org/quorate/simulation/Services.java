package org.quorate.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;

/** What really is active on a machine, whatever anybody believes, and the agents that run there. */
final class Services {

    /** Whether the cluster can know of it. */
    enum Truth {
        HONEST,
        /** Handed over by another machine, and no agent here has taken it yet. */
        ARRIVED,
        /** An agent has lied about it: no rule can help then. */
        DENIED
    }

    private final Function<ResourceId, Claim> claims;
    private final SortedMap<ResourceId, Truth> active = new TreeMap<>();
    private final SortedSet<ResourceId> promoted = new TreeSet<>();
    private final SortedMap<ResourceId, Truth> owned = new TreeMap<>();
    private final List<AgentRun> runs = new ArrayList<>();
    private final SortedMap<ResourceId, Long> died = new TreeMap<>();
    private long changes;

    /** @param claims what makes a machine the owner of a resource */
    Services(Function<ResourceId, Claim> claims) {
        this.claims = claims;
    }

    /** Grows with each change. */
    long changes() {
        return changes;
    }

    SortedMap<ResourceId, Truth> active() {
        return Collections.unmodifiableSortedMap(active);
    }

    /**
     * What must have no other owner: a primitive that is active, a clone that is promoted. Of instances that
     * are told apart both: each by itself, and their clone where one of them is promoted.
     */
    SortedMap<ResourceId, Truth> owned() {
        return Collections.unmodifiableSortedMap(owned);
    }

    boolean isActive(ResourceId resource) {
        return active.containsKey(resource);
    }

    SortedSet<ResourceId> promoted() {
        return Collections.unmodifiableSortedSet(promoted);
    }

    boolean isPromoted(ResourceId resource) {
        return promoted.contains(resource);
    }

    /** A start tells nobody of a promotion whose end an agent has lied about. */
    void activate(ResourceId resource) {
        active.merge(resource, Truth.HONEST,
                (before, honest) -> promoted.contains(resource) ? before : honest);
        died.remove(resource);
        changed();
    }

    void arrive(ResourceId resource) {
        active.put(resource, Truth.ARRIVED);
        died.remove(resource);
        changed();
    }

    /** An agent here has found it: from now on this machine's daemon knows of it. */
    void see(ResourceId resource) {
        if (active.get(resource) == Truth.ARRIVED) {
            activate(resource);
        }
    }

    /** Nothing is promoted that does not run. */
    void promote(ResourceId resource) {
        if (active.containsKey(resource)) {
            active.put(resource, Truth.HONEST);
            promoted.add(resource);
            changed();
        }
    }

    void demote(ResourceId resource) {
        if (promoted.remove(resource)) {
            active.put(resource, Truth.HONEST);
            changed();
        }
    }

    void deactivate(ResourceId resource) {
        active.remove(resource);
        promoted.remove(resource);
        changed();
    }

    /** It ends by itself, or is killed, without anybody having stopped it. */
    void die(ResourceId resource) {
        if (active.remove(resource) != null) {
            promoted.remove(resource);
            changed();
            died.put(resource, changes);
        }
    }

    /** Whether it was active here once and nobody has stopped it since: then its end is no decision. */
    boolean hasDied(ResourceId resource) {
        return died.containsKey(resource);
    }

    void deny(ResourceId resource) {
        active.computeIfPresent(resource, (_, _) -> Truth.DENIED);
        changed();
    }

    private void changed() {
        changes++;
        owned.clear();
        active.forEach((resource, truth) -> {
            boolean isOwned = switch (claims.apply(resource)) {
                case START -> true;
                case PROMOTE -> promoted.contains(resource);
                case NOTHING -> false;
            };
            if (isOwned) {
                owned.put(resource, truth);
            }
            if (resource.isInstance() && promoted.contains(resource)) {
                owned.put(resource.resource(), truth);
            }
        });
    }

    void add(AgentRun run) {
        runs.add(run);
    }

    void remove(AgentRun run) {
        runs.remove(run);
    }

    List<AgentRun> runs() {
        return List.copyOf(runs);
    }

    /** The power is gone. */
    void clear() {
        runs().forEach(AgentRun::kill);
        List.copyOf(active.keySet()).forEach(this::die);
    }
}
