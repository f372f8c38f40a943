package org.quorate.crmsh.keepalived;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.quorate.membership.NodeName;

/**
 * A sync group or a single instance, which moves as a whole.
 *
 * @param groups each node's definition of the sync group; empty for a single instance
 */
record Unit(String name, List<VirtualRouter> routers, SequencedMap<NodeName, Statement> groups) {

    /** The nodes that can run the whole unit, each with its first instance. */
    SequencedMap<NodeName, Statement> nodes() {
        var nodes = new LinkedHashMap<>(routers.getFirst().onNodes());
        nodes.keySet()
                .removeIf(node -> !routers.stream().allMatch(router -> router.onNodes().containsKey(node)));
        return nodes;
    }
}
