package org.quorate.decision.plan;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.decision.fencing.Takeover;
import org.quorate.decision.plan.Planner.Denied;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Maintenance;
import org.quorate.state.work.Work;

/**
 * The resources that probably still run on a lost node that has a grace. Policy sees them as stopped, and
 * would stop what depends on them. So they are left as they are, with everything tied to them that runs well.
 *
 * @param denials why each of them is not started elsewhere
 */
record GracedResources(SortedSet<ResourceId> frozen, List<Denied> denials) {

    static GracedResources of(ClusterState state, LinkedResources ties, Instant now) {
        var graced = new GracedResources(new TreeSet<>(), new ArrayList<>());
        var seen = new TreeSet<ResourceId>();
        state.resources().forEach((id, status) -> status.owners().stream()
                .filter(owner -> Graces.protects(state, owner)).findFirst().ifPresent(owner -> {
                    graced.denials.add(new Denied(id, List.of(Takeover.inGrace(id, owner)), false));
                    graced.frozen.add(id);
                    if (seen.add(ties.representative(id))) {
                        graced.frozen.addAll(ties.of(id).stream().filter(tied -> runs(state, tied)).toList());
                    }
                }));
        var attributes = new EffectiveAttributes(state.configuration(), now);
        state.resources().forEach((id, status) -> {
            if (status.owners().stream().anyMatch(owner -> isAwaited(state, attributes, id, owner.node()))
                    && seen.add(ties.representative(id))) {
                graced.frozen.addAll(ties.of(id).stream().filter(tied -> runs(state, tied)).toList());
            }
        });
        graced.frozen.removeIf(id -> hasFailed(state, id));
        return graced;
    }

    /**
     * An unmanaged resource probably runs until its probe is in, and a promoted one is probably still
     * promoted. Any other has a start that waits for the probe.
     */
    private static boolean isAwaited(ClusterState state, EffectiveAttributes attributes, ResourceId id,
            NodeName node) {
        var status = state.nodes().get(node);
        return state.resource(id).on(node).activity() instanceof Activity.Unknown && status != null
                && status.isMember()
                && ((Claims.isOfPromotion(state, id) && isBeingProbed(state, id, node))
                        || state.configuration().primitive(id)
                                .filter(one -> Maintenance.leavesAlone(state, attributes.options(one), node))
                                .isPresent());
    }

    private static boolean isBeingProbed(ClusterState state, ResourceId id, NodeName node) {
        return state.progress().transition().with(id).stream()
                .anyMatch(action -> !state.progress().hasEnded(action)
                        && action.work() instanceof Work.Run run && run.isProbe() && run.node().equals(node));
    }

    private static boolean runs(ClusterState state, ResourceId id) {
        return state.resource(id).nodes().values().stream().anyMatch(known -> known.activity().mayRun());
    }

    private static boolean hasFailed(ClusterState state, ResourceId id) {
        return state.resource(id).nodes().values().stream().map(ResourceOnNode::activity)
                .anyMatch(Activity.Failing.class::isInstance);
    }
}
