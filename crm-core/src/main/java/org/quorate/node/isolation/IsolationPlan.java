package org.quorate.node.isolation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.quorate.agent.AgentCall;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.state.work.Work.Task;

/**
 * The agent calls that release some resources.
 *
 * @param chains the demote and stop calls; the chains run in parallel, and the calls of each chain in order
 * @param uncallable the resources whose agents cannot be called
 */
public record IsolationPlan(List<List<AgentCall>> chains, SortedSet<ResourceId> uncallable) {

    /** How much of a resource is released. */
    public enum Extent {
        /** What no other node may have. A promoted instance is demoted, and runs on. */
        OWNERSHIP, EVERYTHING
    }

    /**
     * Plans the release in reverse start order.
     *
     * @param callFor builds the call for an operation; empty if the agent cannot be called
     */
    public static IsolationPlan of(Configuration configuration, SortedMap<ResourceId, Hold> holds,
            Extent extent,
            BiFunction<ResourceId, Task, Optional<AgentCall>> callFor) {
        var chains = new ArrayList<List<AgentCall>>();
        var uncallable = new TreeSet<>(holds.keySet());
        for (var chain : Chains.backwards(configuration, new TreeSet<>(holds.keySet()))) {
            var calls = new ArrayList<AgentCall>();
            for (var id : chain) {
                for (var task : tasks(Objects.requireNonNull(holds.get(id)), extent)) {
                    callFor.apply(id, task).ifPresent(call -> {
                        calls.add(call);
                        uncallable.remove(id);
                    });
                }
            }
            if (!calls.isEmpty()) {
                chains.add(calls);
            }
        }
        return new IsolationPlan(List.copyOf(chains), uncallable);
    }

    private static List<Task> tasks(Hold hold, Extent extent) {
        return switch (hold.holding()) {
            case INSTANCE, START -> List.of(Task.STOP);
            case PROMOTION ->
                extent == Extent.OWNERSHIP ? List.of(Task.DEMOTE) : List.of(Task.DEMOTE, Task.STOP);
            case PROMOTED_INSTANCE -> List.of(Task.DEMOTE, Task.STOP);
        };
    }
}
