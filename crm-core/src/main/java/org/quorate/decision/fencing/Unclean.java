package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.rules.ClusterOptions;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Graces;

/** Finds the lost nodes that are in their grace, or may still run a resource that only fencing ends. */
public final class Unclean {

    private Unclean() {}

    public static Set<NodeName> nodes(ClusterState state, Instant now) {
        var lost = new TreeSet<NodeName>();
        state.nodes().forEach((node, status) -> {
            if (status.presence() == NodeStatus.Presence.LOST) {
                lost.add(node);
            }
        });
        var unclean = new TreeSet<NodeName>();
        if (lost.isEmpty()) {
            return unclean;
        }
        lost.stream().filter(node -> Graces.protects(state, node)).forEach(unclean::add);
        var attributes = new EffectiveAttributes(state.configuration(), now);
        boolean keepsWithoutQuorum = ClusterOptions.of(state.configuration()).fencing().keepsWithoutQuorum();
        for (var primitive : state.configuration().instances()) {
            state.resource(primitive.id()).owners().stream().filter(owner -> lost.contains(owner.node()))
                    .filter(owner -> keepsWithoutQuorum || !owner.endsByItself(primitive,
                            attributes.options(primitive)))
                    .forEach(owner -> unclean.add(owner.node()));
        }
        return unclean;
    }
}
