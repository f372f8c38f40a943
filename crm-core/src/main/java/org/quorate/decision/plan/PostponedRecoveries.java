package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.List;
import org.quorate.decision.plan.PrematureStarts.Wait;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.NodeStatus;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/**
 * A resource that has failed is left as it is while a daemon restarts beside one of its copies. Policy counts
 * it as running meanwhile, so nothing that is tied to it is started or promoted.
 */
final class PostponedRecoveries {

    private PostponedRecoveries() {}

    static List<Wait> waits(Situation situation, Steps steps, LinkedResources ties) {
        var waits = new ArrayList<Wait>();
        situation.state().nodes().forEach((node, status) -> {
            if (status.presence() == NodeStatus.Presence.RESTARTING) {
                situation.resources().values().stream()
                        .filter(resource -> resource.history().isActiveOn(node)
                                && ClaimCheck.isFailing(resource))
                        .forEach(failed -> waits.addAll(waitsFor(situation, steps, ties, failed.id(), node)));
            }
        });
        return waits;
    }

    private static List<Wait> waitsFor(Situation situation, Steps steps, LinkedResources ties,
            ResourceId failed, NodeName node) {
        var reason = Reason.of(Reason.Kind.UNKNOWN_STATE, "node", node.value(), "resource", failed.value());
        var waits = new ArrayList<Wait>();
        for (var draft : steps.drafts()) {
            if (!draft.isCarried() && draft.work() instanceof Run run
                    && (run.isStart() || run.task() == Work.Task.PROMOTE)
                    && !run.resource().resource().equals(failed.resource())
                    && ties.areTied(run.resource(), failed)) {
                waits.add(new Wait(run.resource(), reason,
                        situation.configuration().cloneOf(run.resource()).isEmpty()
                                && !ClaimCheck.isHealthy(situation, run)));
            }
        }
        return waits;
    }
}
