package org.quorate.decision.rehearsal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/** Finds the services that run only if a node is not in standby. */
public final class StandbyCost {

    private StandbyCost() {}

    /** It plays the transient attribute both ways, so the node may be in standby already. */
    public static List<ResourceId> of(ClusterState state, NodeName node, Instant now) {
        return Fate
                .of(played(state, node, "", now).state(), played(state, node, "on", now), List.of(), _ -> "")
                .stream().filter(Fate::isDown).map(Fate::service).toList();
    }

    private static Rehearsal played(ClusterState state, NodeName node, String standby, Instant now) {
        var rehearsal = new Rehearsal(state, now, List.of());
        rehearsal.apply(new Command.SetAttributes("supposed standby", node,
                new TreeMap<>(Map.of("standby", standby)), now));
        rehearsal.settle();
        return rehearsal;
    }
}
