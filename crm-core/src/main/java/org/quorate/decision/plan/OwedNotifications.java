package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.ordering.Edge;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/**
 * Keeps the post-notifications of actions in flight. A plan that counts such an action as done has no
 * notification for it. The instances still need one: a replica that misses a promotion never follows it.
 * The same holds for an action that has failed. As in Pacemaker, the agents may undo there what they did in
 * the pre-notification.
 *
 * @param drafts the notifications of the adopted transition that wait for such an action
 * @param edges these order each one after that action, and before what its clone is told next
 */
record OwedNotifications(List<Draft> drafts, List<Edge> edges) {

    /** One instance's notification about one action. */
    private record Notice(ResourceId resource, NodeName node, Draft cause) {}

    static OwedNotifications of(Situation situation, List<Draft> planned, Steps steps) {
        var owed = new OwedNotifications(new ArrayList<>(), new ArrayList<>());
        var progress = situation.state().progress();
        var unplanned = new ArrayList<>(planned.stream()
                .filter(draft -> draft.isCarried() && Steps.changes(draft.work()) && !steps.has(draft))
                .toList());
        progress.transition().actions().stream()
                .filter(action -> progress.hasEnded(action) && !progress.hasSucceeded(action.id())
                        && Steps.changes(action.work()))
                .map(Draft::carried).forEach(unplanned::add);
        var running = planned.stream().filter(draft -> steps.has(draft) && Steps.changes(draft.work()))
                .toList();
        var covered = new HashSet<Notice>();
        for (var action : progress.transition().actions()) {
            if (action.work() instanceof Run told && told.task() == Work.Task.NOTIFY
                    && !FencingNotices.isOne(told.told())
                    && "post".equals(told.told().get("notify_type")) && !progress.hasEnded(action)) {
                var causes = unplanned.stream().filter(draft -> isAbout(situation, told, draft)).toList();
                // The transition also has notifications that the new plan creates again. Keeping those too
                // would add copies with every decision.
                var notices = causes.stream().filter(cause -> namesNodeOf(told, cause))
                        .map(cause -> new Notice(told.resource(), told.node(), cause)).toList();
                if (situation.inFlight().contains(action)) {
                    notices.stream().filter(notice -> notice.cause().id().compareTo(action.id()) < 0)
                            .forEach(covered::add);
                } else if (listens(situation, told) && !isPlanned(situation, told, running, causes)
                        && covered.addAll(notices)) {
                    owed.add(Draft.fresh(told, action.reason()), causes, next(situation, told, planned));
                }
            }
        }
        return owed;
    }

    /** If only failed actions are left out of the plan, its notification for the running ones serves both. */
    private static boolean isPlanned(Situation situation, Run told, List<Draft> running, List<Draft> causes) {
        return causes.stream().allMatch(cause -> situation.state().progress().ending(cause.id()).isPresent())
                && running.stream().anyMatch(draft -> isAbout(situation, told, draft));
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

    /** The new actions and pre-notifications of that clone. */
    private static List<Draft> next(Situation situation, Run told, List<Draft> planned) {
        var top = situation.configuration().topOf(told.resource());
        return planned.stream().filter(draft -> !draft.isCarried() && draft.work() instanceof Run run
                && (Steps.changes(run) || Announcements.isBefore(run))
                && situation.configuration().topOf(run.resource()).equals(top)).toList();
    }

    private void add(Draft draft, List<Draft> causes, List<Draft> next) {
        drafts.add(draft);
        causes.forEach(cause -> edges.add(new Edge(cause, draft, Edge.Strength.CONSTRAINT)));
        next.forEach(then -> edges.add(new Edge(draft, then, Edge.Strength.CONSTRAINT)));
    }
}
