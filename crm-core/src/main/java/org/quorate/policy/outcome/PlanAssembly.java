package org.quorate.policy.outcome;

import java.util.List;
import org.quorate.policy.Plan;
import org.quorate.policy.cluster.Cluster;

/** Builds the plan from a working set whose orderings are applied. */
public final class PlanAssembly {

    private PlanAssembly() {}

    public static Plan plan(Cluster cluster) {
        var graph = Graph.of(cluster.actions().all());
        var reasons = new ActionReasons(cluster);
        return new Plan(graph.steps(reasons), Changes.of(cluster, reasons), List.copyOf(cluster.warnings()));
    }
}
