package org.quorate.policy.status;

import org.quorate.model.Score;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Weight;
import org.quorate.state.work.Reason;

/** Adjusts the node weights of resources while the status section is read. */
final class Weights {

    private Weights() {}

    /** Sets the initial weights of a resource that is not in the configuration. */
    static void begin(Cluster cluster, ScheduledResource resource) {
        if (cluster.options().isSymmetric()) {
            cluster.nodes().forEach(node -> weight(resource, node));
        }
        resource.children().forEach(child -> begin(cluster, child));
    }

    static void ban(ScheduledResource resource, Node node, Reason why) {
        add(resource, node, Score.MINUS_INFINITY, why);
    }

    static void banEverywhere(Cluster cluster, ScheduledResource resource, Reason why) {
        cluster.nodes().forEach(node -> ban(resource, node, why));
    }

    static void hold(ScheduledResource resource, Node node, Reason why) {
        add(resource, node, Score.INFINITY, why);
    }

    private static void add(ScheduledResource resource, Node node, Score score, Reason why) {
        weight(resource, node).add(score, why);
        resource.children().forEach(child -> add(child, node, score, why));
    }

    private static Weight weight(ScheduledResource resource, Node node) {
        return resource.allowed().computeIfAbsent(node, _ -> new Weight(node, Score.ZERO));
    }
}
