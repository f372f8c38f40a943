package org.quorate.policy.play;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.cib.Cib;
import org.quorate.policy.Plan;
import org.quorate.policy.Policy;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.play.ClusterSummary.NodeState;
import org.quorate.policy.play.Player.Failure;
import org.quorate.state.work.Reason;

/**
 * A decision and its simulated outcome.
 *
 * @param decided the working set after the decision
 * @param before where everything is now
 * @param after where everything is after the plan
 * @param cib the CIB after the plan
 * @param absent why resources do not run afterwards, or none of their instances is promoted
 */
public record Simulation(Plan plan, Cluster decided, ClusterSummary before, ClusterSummary after, Cib cib,
        SortedMap<String, List<Reason>> absent) {

    /** Simulates a decision in which every action succeeds. */
    public static Simulation of(Cib cib, Instant now) {
        return of(cib, now, List.of());
    }

    /** Simulates a decision with injected failures. */
    public static Simulation of(Cib cib, Instant now, List<Failure> failures) {
        var cluster = Policy.read(cib, now);
        var before = ClusterSummary.of(cluster);
        var isPending = cluster.primitives().stream()
                .anyMatch(primitive -> !primitive.status().pendingTask().isEmpty());
        var plan = Policy.decide(cluster);
        if (!isPending && plan.steps().isEmpty()) {
            return new Simulation(plan, cluster, before, before, cib, WhyNot.of(cluster, before));
        }
        var played = new Player(cluster, failures).play(plan);
        var after = ClusterSummary.settled(Policy.read(played, now));
        return new Simulation(plan, cluster, before, after, played, WhyNot.of(cluster, after));
    }

    /**
     * Refines the reasons, given the situation before the what-if changes. If a resource ran on a node that
     * is now offline, the lost node is the reason for its start.
     */
    public Simulation since(ClusterSummary former) {
        var explained = new Plan(
                plan.steps().stream()
                        .map(step -> new Plan.Step(step.id(), step.what(),
                                step.reason().map(reason -> since(former, step.what().resource(), reason)),
                                step.after(), step.meta()))
                        .toList(),
                plan.changes().stream()
                        .map(change -> new Plan.Change(change.verb(), change.resource(), change.from(),
                                change.to(), change.isBlocked(),
                                change.reason()
                                        .map(reason -> since(former, change.resource(), reason))))
                        .toList(),
                plan.warnings());
        return new Simulation(explained, decided, before, after, cib, absent);
    }

    private Reason since(ClusterSummary former, String resource, Reason reason) {
        return reason.kind() != Reason.Kind.NOT_RUNNING
                ? reason
                : former.resources().getOrDefault(resource, new TreeMap<>()).keySet().stream()
                        .filter(node -> before.nodes().get(node) == NodeState.OFFLINE).findFirst()
                        .map(node -> Reason.of(Reason.Kind.NODE_LOST, "node", node)).orElse(reason);
    }
}
