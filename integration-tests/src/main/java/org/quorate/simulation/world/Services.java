package org.quorate.simulation.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.agent.AgentAction;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;

/** The true state of a machine's services and running agents, whatever the cluster believes. */
public final class Services {

    /** Whether the cluster can know that a service is active. */
    public enum Truth {
        HONEST,
        /** The service has migrated here, and no local agent has seen it yet. */
        ARRIVED,
        /** An agent has falsely reported the service stopped or demoted. No rule can protect against that. */
        DENIED
    }

    private record Frozen(Truth truth, boolean isPromoted) {}

    private final Function<ResourceId, Claim> claims;
    private final SortedMap<ResourceId, Truth> active = new TreeMap<>();
    private final SortedSet<ResourceId> promoted = new TreeSet<>();
    private final SortedMap<ResourceId, Truth> owned = new TreeMap<>();
    private final List<SimulatedAgentRun> runs = new ArrayList<>();
    private final SortedMap<ResourceId, Long> died = new TreeMap<>();
    /** The resources with a record of a pause. */
    private final SortedSet<ResourceId> paused = new TreeSet<>();
    /** The paused resources that have processes,. */
    private final SortedMap<ResourceId, Frozen> frozen = new TreeMap<>();
    /** The services whose processes the guardian cannot find. */
    private final Set<ResourceId> escaped = new HashSet<>();
    private long changes;

    /** @param claims gives the action that makes a machine a resource's owner */
    Services(Function<ResourceId, Claim> claims) {
        this.claims = claims;
    }

    /** A counter that is incremented on each change. */
    long changes() {
        return changes;
    }

    public SortedMap<ResourceId, Truth> active() {
        return Collections.unmodifiableSortedMap(active);
    }

    /**
     * The roles that must be exclusive: active primitives and promoted clones. A unique clone counts twice:
     * each instance, and the clone itself where an instance is promoted.
     */
    public SortedMap<ResourceId, Truth> owned() {
        return Collections.unmodifiableSortedMap(owned);
    }

    public boolean isActive(ResourceId resource) {
        return active.containsKey(resource);
    }

    public SortedSet<ResourceId> promoted() {
        return Collections.unmodifiableSortedSet(promoted);
    }

    public boolean isPromoted(ResourceId resource) {
        return promoted.contains(resource);
    }

    /**
     * Starts the service. That undoes no false denial of a promotion, or of processes that the guardian
     * cannot find.
     */
    void activate(ResourceId resource) {
        if (active.get(resource) != Truth.DENIED || !(promoted.contains(resource) || hasEscaped(resource))) {
            active.put(resource, Truth.HONEST);
        }
        died.remove(resource);
        changed();
    }

    void arrive(ResourceId resource) {
        paused.remove(resource);
        frozen.remove(resource);
        active.put(resource, Truth.ARRIVED);
        died.remove(resource);
        changed();
    }

    /** Records that a local agent has seen the service, so that the daemon knows of it. */
    void see(ResourceId resource) {
        if (active.get(resource) == Truth.ARRIVED) {
            activate(resource);
        }
    }

    /** Promotes the service, if it runs. */
    void promote(ResourceId resource) {
        if (active.containsKey(resource)) {
            active.put(resource, Truth.HONEST);
            promoted.add(resource);
            changed();
        }
    }

    /** A unique instance is exclusive even when demoted, so a false stop of it stays excused. */
    void demote(ResourceId resource) {
        if (promoted.remove(resource)) {
            active.merge(resource, Truth.HONEST, (before, honest) -> resource.isInstance() ? before : honest);
            changed();
        }
    }

    void deactivate(ResourceId resource) {
        active.remove(resource);
        promoted.remove(resource);
        changed();
    }

    /** The service crashes or is killed, without a stop action. */
    void die(ResourceId resource) {
        paused.remove(resource);
        if (active.remove(resource) != null || frozen.remove(resource) != null) {
            promoted.remove(resource);
            changed();
            died.put(resource, changes);
        }
    }

    /** Freezes the service, if it runs, and records the pause. A frozen service is not active. */
    void pause(ResourceId resource) {
        paused.add(resource);
        var truth = active.remove(resource);
        if (truth != null) {
            frozen.put(resource, new Frozen(truth, promoted.remove(resource)));
            changed();
        }
    }

    void thaw(ResourceId resource) {
        paused.remove(resource);
        var was = frozen.remove(resource);
        if (was != null) {
            active.put(resource, was.truth());
            if (was.isPromoted()) {
                promoted.add(resource);
            }
            changed();
        }
    }

    /** The resources with a record of a pause. */
    public SortedSet<ResourceId> paused() {
        return Collections.unmodifiableSortedSet(paused);
    }

    boolean isPaused(ResourceId resource) {
        return paused.contains(resource);
    }

    /** Whether the service has processes that a thaw would wake. */
    public boolean isFrozen(ResourceId resource) {
        return frozen.containsKey(resource);
    }

    /** Whether the service ended here without a stop action, so not by the cluster's decision. */
    public boolean hasDied(ResourceId resource) {
        return died.containsKey(resource);
    }

    void deny(ResourceId resource) {
        active.computeIfPresent(resource, (_, _) -> Truth.DENIED);
        changed();
    }

    /** Whether the service runs or is frozen, and nobody was told otherwise. */
    public boolean isHealthy(ResourceId resource) {
        var asleep = frozen.get(resource);
        return (asleep == null ? active.get(resource) : asleep.truth()) == Truth.HONEST;
    }

    /** Whether an agent is at work on the service that does more than look at it. */
    public boolean isChanging(ResourceId resource) {
        return runs.stream()
                .anyMatch(run -> run.resource().equals(resource) && run.action() != AgentAction.MONITOR);
    }

    void escape(ResourceId resource) {
        escaped.add(resource);
    }

    boolean hasEscaped(ResourceId resource) {
        return escaped.contains(resource);
    }

    private void changed() {
        changes++;
        escaped.retainAll(active.keySet());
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

    void add(SimulatedAgentRun run) {
        runs.add(run);
    }

    void remove(SimulatedAgentRun run) {
        runs.remove(run);
    }

    List<SimulatedAgentRun> runs() {
        return List.copyOf(runs);
    }

    /** Ends all services and agents on a power loss. */
    void clear() {
        runs().forEach(SimulatedAgentRun::kill);
        List.copyOf(active.keySet()).forEach(this::die);
        List.copyOf(paused).forEach(this::die);
    }
}
