package org.quorate.api.routes;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.TreeSet;
import org.quorate.api.callers.Call;
import org.quorate.api.control.AgentXml;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterView;
import org.quorate.decision.fencing.Unclean;
import org.quorate.membership.NodeName;
import org.quorate.pacemaker.LocalCluster;
import org.quorate.pacemaker.Surroundings;
import org.quorate.state.ClusterState;
import org.quorate.state.Voters;
import org.quorate.state.ownership.Owners;

/** Gives Pacemaker's commands their view of the cluster. */
public final class LocalClusters {

    private LocalClusters() {}

    static LocalCluster of(ClusterView source, ClusterState state, Instant now) {
        var view = source.view();
        return new LocalCluster(state, view.node(), view.dc().map(NodeName::value).orElse(""),
                view.quorum().isQuorate() ? LocalCluster.Quorum.HELD : LocalCluster.Quorum.LOST,
                Unclean.nodes(state, now), now);
    }

    /** The state as the status shows it. Without quorum it lacks what this node has released. */
    public static ClusterState shown(ClusterView source) {
        return source.view().quorum().isQuorate() ? source.state() : source.alone().state();
    }

    static Surroundings around(ClusterControl control, Call call, Instant now) {
        var view = control.view();
        var state = control.state();
        var detection = Owners.timings(state.configuration()).failureDetection();
        var heard = new TreeSet<>(List.of(view.node()));
        view.heard().heard().forEach((node, ago) -> {
            if (ago.compareTo(detection) <= 0) {
                heard.add(node);
            }
        });
        var voters = state.voters().or(control.votersAtSetUp(), now).listed().values().stream()
                .map(Voters.Listed::voter).toList();
        return new Surroundings(state.configuration().property("cluster-name").orElse(view.cluster()), voters,
                heard, control.inTouch().links(),
                call.caller().user(), ZoneId.systemDefault(), control.agents(), new AgentXml());
    }
}
