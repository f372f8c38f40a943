package org.quorate.history;

import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.ResourceOnNode;

/**
 * What a node of a pair did while it did not hear its peer. The log stood still then, so the node says it
 * when it joins again.
 *
 * @param since when it last heard the peer
 * @param served since when it has served each resource that it may run without a majority
 */
public record TimeAlone(Instant since, SortedMap<ResourceId, Instant> served) {

    /** From what the node has found out about those resources on itself. */
    public static TimeAlone of(Instant since, SortedMap<ResourceId, ResourceOnNode> known) {
        var served = new TreeMap<ResourceId, Instant>();
        known.forEach((id, here) -> {
            if (here.activity() instanceof Activity.Active) {
                var start = here.operations().get("start_0");
                served.put(id, start == null || start.at().isBefore(since) ? since : start.at());
            }
        });
        return new TimeAlone(since, served);
    }
}
