package org.quorate.api;

import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;

/**
 * A node's view while it has no quorum. The other nodes may have changed everything since.
 *
 * @param since when this state was last known to be current
 * @param state the last agreed state, without the resources that this node has released since
 * @param itself whether the node knows what it runs
 * @param letGo how it released each resource, in words
 */
public record NoQuorumView(Instant since, ClusterState state, Itself itself, Map<ResourceId, String> letGo) {

    public NoQuorumView {
        letGo = Map.copyOf(letGo);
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
