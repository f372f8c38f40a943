package org.quorate.state;

import java.util.Optional;
import java.util.List;
import java.time.Instant;
import org.quorate.membership.NodeName;

/** An ended attempt to fence a node; {@code how} names the device, or the operator who confirmed. */
public record Fencing(NodeName target, String how, Progress.Ending ending, Instant at) {

    /** How many of the last attempts the state keeps. */
    public static final int HISTORY = 50;

    /** The last {@link #HISTORY} of these attempts. No attempt between them has been dropped for its age. */
    public static List<Fencing> recent(List<Fencing> all) {
        return all.subList(Math.max(0, all.size() - HISTORY), all.size());
    }

    /** The last attempt that has fenced that node. */
    public static Optional<Fencing> lastSuccess(List<Fencing> all, NodeName node) {
        return all.reversed().stream().filter(
                fencing -> fencing.target.equals(node) && fencing.ending == Progress.Ending.SUCCEEDED)
                .findFirst();
    }

    /** The recent attempts that have failed against that node since its presence last changed. */
    public static List<Fencing> failures(ClusterState state, NodeName node) {
        var since = Optional.ofNullable(state.nodes().get(node)).map(NodeStatus::since).orElse(Instant.MAX);
        return recent(state.fencings()).stream().filter(fencing -> fencing.target.equals(node)
                && fencing.ending == Progress.Ending.FAILED && !fencing.at.isBefore(since)).toList();
    }
}
