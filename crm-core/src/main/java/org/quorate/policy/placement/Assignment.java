package org.quorate.policy.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.placement.AssignmentRecorder.OnFailure;
import org.quorate.policy.placement.NodeOrder.Strategy;

/**
 * Assigns every resource to a node. Remote connections come first, because the resources on remote nodes
 * depend on them. The others follow by priority, then in order of definition. With a placement strategy other
 * than the default, scores count before the order of definition.
 */
public final class Assignment {

    private Assignment() {}

    public static void assign(Cluster cluster) {
        InternalColocations.add(cluster);
        var assigner = new Assigner(cluster);
        for (var connection : connections(cluster)) {
            assigner.assign(connection, connection.status().migrationTarget().orElse(null), OnFailure.STOP);
        }
        for (var resource : inOrder(assigner)) {
            assigner.assign(resource, null, OnFailure.STOP);
        }
    }

    /** The top-level connections. Those of bundles are assigned with their bundles. */
    private static List<ScheduledResource> connections(Cluster cluster) {
        return cluster.resources().stream().filter(resource -> resource.is(Flag.REMOTE_CONNECTION)).toList();
    }

    private static Collection<ScheduledResource> inOrder(Assigner assigner) {
        var resources = assigner.cluster().resources();
        if (assigner.strategy() == Strategy.DEFAULT) {
            return resources;
        }
        var sorted = new ArrayList<>(resources);
        var nodes = assigner.nodeOrder().sorted(assigner.cluster().nodes());
        sorted.sort(Comparator.<ScheduledResource>comparingInt(ScheduledResource::priority).reversed()
                .thenComparing(new ByScores(assigner, nodes)));
        return sorted;
    }

    /**
     * Sorts by the score on the current node, then by the score on the first node where they differ. Higher
     * comes first.
     */
    private static final class ByScores implements Comparator<ScheduledResource> {

        private static final int NONE = Score.MINUS_INFINITY.value();

        private final Assigner assigner;
        private final List<Node> nodes;
        private final Map<ScheduledResource, NodeScores> known = new HashMap<>();

        ByScores(Assigner assigner, List<Node> nodes) {
            this.assigner = assigner;
            this.nodes = nodes;
        }

        @Override
        public int compare(ScheduledResource left, ScheduledResource right) {
            var sign = Integer.compare(atCurrent(right), atCurrent(left));
            for (var i = 0; sign == 0 && i < nodes.size(); i++) {
                sign = Integer.compare(scores(right).of(nodes.get(i), NONE),
                        scores(left).of(nodes.get(i), NONE));
            }
            return sign;
        }

        private int atCurrent(ScheduledResource resource) {
            return ResourceLocator.current(resource).map(node -> scores(resource).of(node, NONE))
                    .orElse(NONE);
        }

        private NodeScores scores(ScheduledResource resource) {
            var scores = known.get(resource);
            if (scores == null) {
                scores = assigner.colocatedScores().own(resource);
                known.put(resource, scores);
            }
            return scores;
        }
    }
}
