package org.quorate.node.isolation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.quorate.agent.AgentCall;
import org.quorate.model.ResourceId;
import org.quorate.state.Work.Task;

/**
 * The agent calls of one isolation.
 *
 * @param held the resources in the isolation's scope
 * @param chains the demote and stop calls; the chains run in parallel, and the calls of each chain in order
 */
public record IsolationPlan(SortedSet<ResourceId> held, List<List<AgentCall>> chains) {

    /**
     * Plans the release of a node's resources, in reverse start order.
     *
     * @param callFor builds the call for an operation; empty if the agent cannot be called
     */
    public static IsolationPlan of(HeldResources holdings, IsolationScope scope,
            BiFunction<ResourceId, Task, Optional<AgentCall>> callFor) {
        var held = holdings.in(scope);
        var chains = new ArrayList<List<AgentCall>>();
        for (var chain : Chains.backwards(holdings.cluster().configuration(), held)) {
            var calls = new ArrayList<AgentCall>();
            for (var id : chain) {
                for (var task : holdings.releasingTasks(id, scope)) {
                    callFor.apply(id, task).ifPresent(calls::add);
                }
            }
            if (!calls.isEmpty()) {
                chains.add(calls);
            }
        }
        return new IsolationPlan(held, List.copyOf(chains));
    }

    /** The resources that have a call. The isolation ends when all of them are released. */
    public SortedSet<ResourceId> awaited() {
        var resources = new TreeSet<ResourceId>();
        chains.forEach(chain -> chain.forEach(call -> resources.add(new ResourceId(call.resource()))));
        return resources;
    }
}
