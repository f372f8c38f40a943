package org.quorate.api.control;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.quorate.decision.Scheduler;
import org.quorate.history.PastState;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Owners;
import org.quorate.state.work.Reason;

/**
 * The cluster at an earlier time. The decision and its reasons are computed again from the recorded state.
 * Leases and heartbeats are not recorded: the view is that of the majority that agreed on the state.
 */
public record PastView(ClusterView present, PastState past, Instant at,
        List<String> notes) implements ClusterView {

    @Override
    public LocalView view() {
        var now = present.view();
        var voters = state().voters().areKnown() ? state().voters().names() : now.quorum().voters();
        var lease = Owners.timings(state().configuration()).lease();
        Leadership leadership = past.dc().isEmpty()
                ? new Leadership.NoLeader()
                : new Leadership.Follows(new NodeName(past.dc()), 0);
        return new LocalView(now.cluster(), now.node(), now.version(), 0, new LocalView.Quorum(lease, voters),
                leadership, new MembershipView(new TreeMap<>(), new TreeMap<>(), Duration.ZERO, true),
                now.logFile());
    }

    @Override
    public ClusterState state() {
        return past.state();
    }

    @Override
    public DecisionView decision(ClusterState state) {
        return DecisionViews.of(state, Scheduler.schedule(state, at));
    }

    @Override
    public String words(Reason reason) {
        return present.words(reason);
    }

    @Override
    public List<String> explain(ResourceId resource, Collection<NodeName> nodes) {
        return DecisionViews.explain(state(), at, resource, nodes);
    }
}
