package org.quorate.policy.ordering;

import java.util.HashSet;
import java.util.Set;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/**
 * Removes impossible orderings. One kind is an ordering between a guest and a resource on it, other than the
 * implicit ones. The other is a wait for capacity that forms a cycle when two resources swap nodes.
 */
final class InvalidOrderings {

    private InvalidOrderings() {}

    static void disable(Cluster cluster) {
        if (cluster.primitives().stream().noneMatch(InvalidOrderings::mayHaveInvalid)) {
            return;
        }
        for (var then : cluster.actions().all().reversed()) {
            if (!mayHaveInvalid(then)) {
                continue;
            }
            var firsts = then.firsts();
            for (var i = firsts.size() - 1; i >= 0; i--) {
                var link = firsts.get(i);
                if (isInvalid(then, link)) {
                    link.dropAll();
                }
            }
        }
    }

    private static boolean mayHaveInvalid(ScheduledResource resource) {
        return !resource.contained().isEmpty() || !resource.schedule().actions(Task.MIGRATE_TO).isEmpty();
    }

    private static boolean mayHaveInvalid(GraphAction then) {
        return then.task().equals(Task.MIGRATE_TO)
                || then.resource().filter(resource -> !resource.contained().isEmpty()).isPresent();
    }

    private static boolean isInvalid(GraphAction then, GraphAction.Link link) {
        var first = link.first();
        if (!link.has(Relation.GUEST_ALLOWED) && first.resource().isPresent()
                && then.resource().isPresent() && first.node().isPresent()
                && carries(then.resource().get(), first.node().get())) {
            return true;
        }
        return link.isOnly(Relation.IF_ON_SAME_NODE_OR_TARGET) && then.resource().isPresent()
                && then.task().equals(Task.MIGRATE_TO)
                && leadsTo(then, then, link, new HashSet<>());
    }

    private static boolean carries(ScheduledResource machine, Node node) {
        return !machine.contained().isEmpty() && node.connection().flatMap(ScheduledResource::container)
                .filter(container -> container == machine).isPresent();
    }

    /** Whether the link leads back to {@code start}, which makes a cycle. */
    private static boolean leadsTo(GraphAction start, GraphAction then, GraphAction.Link link,
            Set<GraphAction> seen) {
        var first = link.first();
        if (seen.contains(first) || !Inclusion.holds(then, link)) {
            return false;
        }
        if (first == start) {
            return true;
        }
        seen.add(first);
        return first.firsts().stream().anyMatch(before -> leadsTo(start, first, before, seen));
    }
}
