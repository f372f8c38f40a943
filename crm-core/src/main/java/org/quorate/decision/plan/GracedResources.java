package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.decision.fencing.Takeover;
import org.quorate.decision.plan.Planner.Denied;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Graces;
import org.quorate.state.ResourceOnNode;

/**
 * The resources that probably still run on a lost node that has a grace. Policy sees them as stopped, and
 * would stop what depends on them. So they are left as they are, with everything tied to them that runs well.
 *
 * @param denials why each of them is not started elsewhere
 */
record GracedResources(SortedSet<ResourceId> frozen, List<Denied> denials) {

    static GracedResources of(ClusterState state, LinkedResources ties) {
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
        graced.frozen.removeIf(id -> hasFailed(state, id));
        return graced;
    }

    private static boolean runs(ClusterState state, ResourceId id) {
        return state.resource(id).nodes().values().stream().anyMatch(known -> known.activity().mayRun());
    }

    private static boolean hasFailed(ClusterState state, ResourceId id) {
        return state.resource(id).nodes().values().stream().map(ResourceOnNode::activity)
                .anyMatch(Activity.Failing.class::isInstance);
    }
}
