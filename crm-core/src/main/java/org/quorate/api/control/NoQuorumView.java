package org.quorate.api.control;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.ownership.Stopgaps;

/**
 * A node's view while it has no quorum. The other nodes may have changed everything since.
 *
 * @param since when this state was last known to be current
 * @param state the last agreed state, without the resources that this node has released since
 * @param itself whether the node knows what it runs
 * @param letGo how it released each resource, in words
 * @param served the resources that it runs by itself
 */
public record NoQuorumView(Instant since, ClusterState state, Itself itself, Map<ResourceId, String> letGo,
        List<ResourceId> served) {

    public NoQuorumView {
        letGo = Map.copyOf(letGo);
        served = List.copyOf(served);
    }

    public NoQuorumView(Instant since, ClusterState state, Itself itself, Map<ResourceId, String> letGo) {
        this(since, state, itself, letGo, List.of());
    }

    /** This view, with what the node has found out about the resources that it may serve by itself. */
    public NoQuorumView serving(NodeName self, SortedMap<ResourceId, ResourceOnNode> known) {
        var changed = state;
        var running = new ArrayList<ResourceId>();
        for (var each : known.entrySet()) {
            changed = changed.with(each.getKey(),
                    changed.resource(each.getKey()).with(self, each.getValue()));
            if (each.getValue().activity().mayRun()
                    && Stopgaps.isAtLeastOne(state.configuration(), each.getKey())) {
                running.add(each.getKey());
            }
        }
        return new NoQuorumView(since, changed, itself, letGo, running);
    }

    public NoQuorumView(Instant since, ClusterState state, Itself itself) {
        this(since, state, itself, Map.of());
    }

    /** Whether a node can tell what it runs. */
    public enum Itself {
        KNOWN,
        /** The daemon was restarted, and its predecessor may have left resources running. */
        AS_LAST_KNOWN
    }

    /** The newest time in a state, for a daemon that has had no quorum since it started. */
    public static Instant newest(ClusterState state) {
        return Stream
                .of(state.nodes().values().stream().map(NodeStatus::since),
                        state.fencings().stream().map(fencing -> fencing.at()),
                        state.cib().history().stream().map(change -> change.at()),
                        Stream.of(state.progress().transition().computedAt()),
                        state.resources().values().stream()
                                .flatMap(resource -> resource.nodes().values().stream())
                                .flatMap(known -> known.operations().values().stream())
                                .map(record -> record.at()))
                .flatMap(times -> times).max(Instant::compareTo).orElse(Instant.EPOCH);
    }
}
