package org.quorate.api;

import java.util.Collection;
import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Reason;

/** What status and explanations are made from: the cluster now, or at an earlier time. For any thread. */
public interface ClusterView {

    /** How this daemon sees itself and its peers. */
    LocalView view();

    /** The newest state that this node has applied. */
    ClusterState state();

    /** What this node would know by itself if it had no quorum. */
    default Alone alone() {
        var state = state();
        return new Alone(Alone.newest(state), state, Alone.Itself.KNOWN);
    }

    /** What is unsafe in this node's settings and files, a sentence each. */
    default List<String> unsafe() {
        return List.of();
    }

    /** What else the status should say about this node, a sentence each. */
    List<String> notes();

    /** The decision for a state. During a transition it may be that of a slightly older state. */
    DecisionView decision(ClusterState state);

    /** A reason in words, with no capital at the start and no full stop. */
    String words(Reason reason);

    /**
     * Why a resource is where it is, why it is not elsewhere, and the smallest change that would allow it, a
     * line each. With nodes, only about those. Empty for a resource that is not configured.
     */
    List<String> explain(ResourceId resource, Collection<NodeName> nodes);
}
