package org.quorate.policy.placement;

import java.util.Collection;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Weight;
import org.quorate.state.work.Reason;

/** Bans a resource and its descendants from nodes, with a reason. */
final class Bans {

    private Bans() {}

    static void everywhere(ScheduledResource resource, Collection<Node> nodes, Reason reason) {
        nodes.forEach(node -> on(resource, node, reason));
    }

    static void on(ScheduledResource resource, Node node, Reason reason) {
        resource.children().forEach(child -> on(child, node, reason));
        resource.allowed().computeIfAbsent(node, absent -> new Weight(absent, absent.score()))
                .add(Score.MINUS_INFINITY, reason);
    }
}
