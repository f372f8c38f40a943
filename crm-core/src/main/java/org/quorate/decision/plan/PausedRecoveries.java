package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.cib.Restraints;
import org.quorate.decision.plan.Planner.Denied;
import org.quorate.decision.situation.RecoveryPause;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.work.Work.Run;

/**
 * Holds back a planned start during a {@link RecoveryPause}. The resource is kept off all nodes meanwhile, so
 * that the pause moves nothing. An anonymous clone is kept off the one node.
 */
final class PausedRecoveries {

    private PausedRecoveries() {}

    /** Returns the restraints with these starts held back, and adds the reasons to {@code denied}. */
    static Restraints restrain(Situation situation, List<Draft> drafts, Restraints before,
            List<Denied> denied) {
        var restraints = before;
        for (var draft : drafts) {
            if (draft.isCarried() || !(draft.work() instanceof Run run) || !run.isStart()) {
                continue;
            }
            var pause = situation.resource(run.resource()).filter(one -> mayWait(situation, one, run.node()))
                    .flatMap(one -> one.history().on(run.node())
                            .flatMap(observed -> RecoveryPause.of(one, observed, situation.now())));
            if (pause.isPresent()) {
                denied.add(new Denied(run.resource(), List.of(pause.get().reason(run.resource(), run.node())),
                        false));
                restraints = isAnonymous(situation, run.resource())
                        ? restraints.pausing(run.resource(), List.of(run.node()))
                        : restraints.pausing(run.resource(), situation.nodes().keySet())
                                .staying(companions(situation, drafts, run));
            }
        }
        return restraints;
    }

    /**
     * A resource that arrives from another node does not wait. Nor does a later member of a cloned group,
     * because a ban would stop the healthy members before it.
     */
    private static boolean mayWait(Situation situation, ResourceView resource, NodeName node) {
        var id = resource.id();
        if (situation.configuration().cloneOf(id).isPresent() && situation.attributes().groupOf(id.resource())
                .filter(group -> !group.members().getFirst().equals(id.resource())).isPresent()) {
            return false;
        }
        return isAnonymous(situation, id)
                || resource.history().status().owners().stream().allMatch(owner -> owner.node().equals(node));
    }

    private static boolean isAnonymous(Situation situation, ResourceId id) {
        return !id.isInstance() && situation.configuration().cloneOf(id).isPresent();
    }

    /** What runs with the resource and would stay. Without its preferences they might move meanwhile. */
    private static Map<ResourceId, NodeName> companions(Situation situation, List<Draft> drafts,
            Run start) {
        var tied = new ArrayList<>(LinkedResources.ofPlaces(situation.configuration()).of(start.resource()));
        for (var draft : drafts) {
            if (draft.work() instanceof Run run && run.isStart()) {
                tied.remove(run.resource());
            }
        }
        var staying = new TreeMap<ResourceId, NodeName>();
        tied.stream().filter(id -> situation.configuration().cloneOf(id).isEmpty())
                .flatMap(id -> situation.resource(id).stream())
                .filter(other -> other.history().isActiveOn(start.node()))
                .forEach(other -> staying.put(other.id(), start.node()));
        return staying;
    }
}
