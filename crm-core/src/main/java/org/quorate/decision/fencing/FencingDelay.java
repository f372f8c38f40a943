package org.quorate.decision.fencing;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Role;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.ownership.Graces;

/**
 * How long the fencing of a lost node waits because it has the most important resources:
 * {@code priority-fencing-delay} (Pacemaker Explained, "Cluster Options").
 */
final class FencingDelay {

    private static final Duration LONGEST = Duration.ofHours(24);

    private FencingDelay() {}

    /** Zero if more than half of the nodes are members, because the lost nodes are then a minority. */
    static Duration of(ClusterState state, EffectiveAttributes attributes, NodeName target) {
        var delay = Durations.parse(OptionCatalog.property(state.configuration(), "priority-fencing-delay"))
                .filter(Duration::isPositive);
        var status = state.nodes().get(target);
        if (delay.isEmpty() || status == null || status.isMember() || Graces.isSwitchedOff(state, target)) {
            return Duration.ZERO;
        }
        var priorities = new TreeMap<NodeName, Integer>();
        long members = 0;
        for (var node : state.nodes().entrySet()) {
            if (node.getValue().traits().kind() == Kind.NODE) {
                priorities.put(node.getKey(), 0);
                members += node.getValue().isMember() ? 1 : 0;
            }
        }
        if (members > priorities.size() / 2) {
            return Duration.ZERO;
        }
        add(state, attributes, priorities);
        int top = priorities.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        int lowest = priorities.values().stream().mapToInt(Integer::intValue).min().orElse(0);
        boolean isFirst = top != lowest && priorities.getOrDefault(target, 0) == top;
        return isFirst ? (delay.get().compareTo(LONGEST) < 0 ? delay.get() : LONGEST) : Duration.ZERO;
    }

    /**
     * Adds the priorities of healthy resources on members, and of resources that lost nodes may still run.
     */
    static void add(ClusterState state, EffectiveAttributes attributes,
            Map<NodeName, Integer> priorities) {
        for (var primitive : state.configuration().instances()) {
            int priority = attributes.options(primitive).priority().value();
            if (priority != 0) {
                var resource = state.resource(primitive.id());
                resource.nodes().forEach((node, known) -> {
                    if (known.activity() instanceof Activity.Active(var role)) {
                        priorities.computeIfPresent(node,
                                (_, sum) -> sum + priority + (role == Role.PROMOTED ? 1 : 0));
                    }
                });
                resource.owners().stream().filter(org.quorate.state.PossibleOwner::isLost)
                        .map(org.quorate.state.PossibleOwner::node).distinct()
                        .forEach(node -> priorities.computeIfPresent(node, (_, sum) -> sum + priority));
            }
        }
    }
}
