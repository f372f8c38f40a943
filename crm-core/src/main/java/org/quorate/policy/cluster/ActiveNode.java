package org.quorate.policy.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The current node of a resource, chosen among the nodes on which it is active. A node is clean if it is
 * online and not unclean.
 *
 * @param node the source of a live migration; else the first clean node, if the resource does not require
 *     fencing; else the first node; null if it is active nowhere
 * @param all how many nodes it is active on
 * @param clean how many of them are clean
 */
public record ActiveNode(@Nullable Node node, int all, int clean) {

    public static ActiveNode of(ScheduledResource resource) {
        Node chosen = null;
        var clean = 0;
        var active = resource.active();
        for (var node : active) {
            clean += isInOrder(node) ? 1 : 0;
            chosen = better(resource, chosen, node);
        }
        return new ActiveNode(chosen, active.size(), clean);
    }

    private static Node better(ScheduledResource resource, @Nullable Node chosen, Node node) {
        var source = resource.status().migrationSource();
        if (source.isPresent()) {
            return source.get() == node || chosen == null ? node : chosen;
        }
        var needsFencing = resource.is(ScheduledResource.Flag.NEEDS_FENCING);
        if (chosen == null || (!needsFencing && isInOrder(node) && !isInOrder(chosen))) {
            return node;
        }
        return chosen;
    }

    private static boolean isInOrder(Node node) {
        return node.is(Node.Flag.ONLINE) && !node.is(Node.Flag.UNCLEAN);
    }
}
