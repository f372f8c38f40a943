package org.quorate.api.control;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Reason;
import org.quorate.status.Touch;

/** The source of status and explanations: the cluster now, or at an earlier time. Thread-safe. */
public interface ClusterView {

    /** How this daemon sees itself and its peers. */
    LocalView view();

    /** The time at which date rules are evaluated. */
    default Instant at() {
        return Instant.now();
    }

    /** The newest state that this node has applied. */
    ClusterState state();

    /**
     * A state of {@link #state} or {@link #alone}, for a decision: this node's wall clock gives the true age
     * of its times, even if a clock has stepped or is wrong.
     */
    default ClusterState dated(ClusterState state) {
        return state;
    }

    /** The view that this node reports while it has no quorum. */
    default NoQuorumView alone() {
        var state = state();
        return new NoQuorumView(NoQuorumView.newest(state), state, NoQuorumView.Itself.KNOWN);
    }

    /** What this node's heartbeats and connections show. */
    default Touch inTouch() {
        return Touch.NONE;
    }

    /** The nodes whose copy of the log may count for a commit. */
    default Set<NodeName> replicas() {
        return Set.of();
    }

    /** The security problems in this node's settings and files, one sentence each. */
    default List<String> unsafe() {
        return List.of();
    }

    /** Whether this daemon follows a planned restart, and may not have heard its peers yet. */
    default boolean hasJustRestarted() {
        return false;
    }

    /** Further status notes about this node, one sentence each. */
    List<String> notes();

    /** The decision for a state. During a transition it may be that of a slightly older state. */
    DecisionView decision(ClusterState state);

    /** A reason in words, with no capital at the start and no full stop. */
    String words(Reason reason);

    /**
     * Explains a resource's placement: why it runs on its node, why not on others, and the smallest change
     * that would allow those. Each fact is one line. A non-empty {@code nodes} limits the answer to those
     * nodes. Empty if the resource is not configured.
     */
    List<String> explain(ResourceId resource, Collection<NodeName> nodes);
}
