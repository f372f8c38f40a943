package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.ordering.Edge;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.Work;
import org.quorate.state.Work.Run;

/**
 * Keeps the post-notifications of actions in flight. A plan that counts such an action as done has no
 * notification for it. The instances still need one: a replica that misses a promotion never follows it.
 *
 * @param drafts the notifications of the adopted transition that wait for such an action
 * @param edges these order each one after that action, and before the next change of its instance
 */
record OwedNotifications(List<Draft> drafts, List<Edge> edges) {

    /** One instance's notification about one action. */
    private record Notice(ResourceId resource, NodeName node, Draft cause) {}

    static OwedNotifications of(Situation situation, List<Draft> planned, Steps steps) {
        var owed = new OwedNotifications(new ArrayList<>(), new ArrayList<>());
        var unplanned = planned.stream()
                .filter(draft -> draft.isCarried() && Steps.changes(draft.work()) && !steps.has(draft))
                .toList();
        var covered = new HashSet<Notice>();
        var progress = situation.state().progress();
        for (var action : progress.transition().actions()) {
            if (action.work() instanceof Run told && told.task() == Work.Task.NOTIFY
                    && "post".equals(told.told().get("notify_type")) && !progress.hasEnded(action)) {
                var causes = unplanned.stream().filter(draft -> isAbout(situation, told, draft)).toList();
                // The transition also has notifications that the new plan creates again. Keeping those too
                // would add copies with every decision.
                var notices = causes.stream().filter(cause -> namesNodeOf(told, cause))
                        .map(cause -> new Notice(told.resource(), told.node(), cause)).toList();
                if (!situation.inFlight().contains(action) && listens(situation, told)
                        && covered.addAll(notices)) {
                    owed.add(Draft.fresh(told, action.reason()), told, causes, planned);
                }
            }
        }
        return owed;
    }

    private static boolean isAbout(Situation situation, Run told, Draft draft) {
        var configuration = situation.configuration();
        return draft.work() instanceof Run run
                && run.task().word().equals(told.told().get("notify_operation"))
                && configuration.topOf(run.resource()).equals(configuration.topOf(told.resource()));
    }

    private static boolean namesNodeOf(Run told, Draft cause) {
        return cause.work() instanceof Run run
                && List.of(told.told().getOrDefault("notify_" + run.task().word() + "_uname", "").split(" "))
                        .contains(run.node().value());
    }

    private static boolean listens(Situation situation, Run told) {
        return situation.node(told.node()).filter(node -> node.availability().isManaged()).isPresent()
                && situation.resource(told.resource()).filter(view -> view.history().isActiveOn(told.node()))
                        .isPresent();
    }

    private void add(Draft draft, Run told, List<Draft> causes, List<Draft> planned) {
        drafts.add(draft);
        causes.forEach(cause -> edges.add(new Edge(cause, draft, Edge.Strength.CONSTRAINT)));
        planned.stream()
                .filter(other -> !other.isCarried() && other.work() instanceof Run run && Steps.changes(run)
                        && run.resource().equals(told.resource()) && run.node().equals(told.node()))
                .forEach(next -> edges.add(new Edge(draft, next, Edge.Strength.CONSTRAINT)));
    }
}
