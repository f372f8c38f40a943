package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import org.quorate.agent.Urgency;
import org.quorate.decision.plan.Planner.Denied;
import org.quorate.decision.plan.Planner.Planned;
import org.quorate.decision.situation.ResourceView;
import org.quorate.model.ResourceId;
import org.quorate.state.PossibleOwner;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/**
 * Gives each action its {@link Urgency}, so that a start or recovery waits only for what it depends on. An
 * action is at least as urgent as any action that waits for it.
 */
public final class Urgencies {

    private final Planned planned;
    /** The resources that recover, with all that are linked to them. */
    private final Set<ResourceId> recovering;
    /** The resources that are to change, with all that must run with them. Claims wait for their probes. */
    private final Set<ResourceId> awaited;

    private Urgencies(Planned planned, List<Action> actions) {
        this.planned = planned;
        var changing = new ArrayList<>(planned.denials().stream().map(Denied::resource).toList());
        var hit = new ArrayList<>(planned.situation().resources().values().stream().filter(Urgencies::wasHit)
                .map(ResourceView::id).toList());
        for (var action : actions) {
            if (action.work() instanceof Run run && !run.isProbe()) {
                changing.add(run.resource());
                if (isRecovery(action.reason())) {
                    hit.add(run.resource());
                }
            }
        }
        recovering = LinkedResources.of(planned.situation().configuration()).ofAll(hit);
        awaited = LinkedResources.ofPlaces(planned.situation().configuration()).ofAll(changing);
    }

    /** The actions with their urgencies. They must be sorted by id, and stay so. */
    public static List<Action> marked(Planned planned, List<Action> actions) {
        if (actions.isEmpty()) {
            return actions;
        }
        var urgencies = new Urgencies(planned, actions);
        var inherited = new HashMap<ActionId, Urgency>();
        var marked = new ArrayList<Action>();
        for (var action : actions.reversed()) {
            var urgency = inherited.merge(action.id(), urgencies.of(action), Urgencies::higher);
            action.after().forEach(prerequisite -> inherited.merge(prerequisite, urgency, Urgencies::higher));
            marked.add(action.with(urgency));
        }
        return marked.reversed();
    }

    private static Urgency higher(Urgency one, Urgency other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    private Urgency of(Action action) {
        if (!(action.work() instanceof Run run)) {
            return action.work() instanceof Work.Fence ? Urgency.RECOVERY : Urgency.USUAL;
        }
        if (run.isProbe() && !awaited.contains(run.resource())) {
            return planned.situation().resource(run.resource()).filter(Urgencies::isIdle).isPresent()
                    ? Urgency.BACKGROUND
                    : Urgency.USUAL;
        }
        return recovering.contains(run.resource()) ? Urgency.RECOVERY : Urgency.USUAL;
    }

    /** Whether an action with that reason answers a failure, or the loss or departure of a node. */
    static boolean isRecovery(Reason reason) {
        return switch (reason.kind()) {
            case FAILED, NODE_LOST, NODE_LEAVING, NODE_STANDBY, FENCING -> true;
            default -> false;
        };
    }

    /** After the stop of a failed resource, only its failures show that its start is a recovery. */
    private static boolean wasHit(ResourceView resource) {
        return resource.history().status().owners().stream().anyMatch(PossibleOwner::isLost)
                || resource.history().on().values().stream()
                        .anyMatch(observed -> !observed.failures().isEmpty());
    }

    /** Whether no node runs the resource or may run it, as far as the log knows. */
    static boolean isIdle(ResourceView resource) {
        return resource.history().status().owners().isEmpty() && resource.history().activeNodes().isEmpty();
    }
}
