package org.quorate.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work;

/**
 * Finds the actions of the adopted transition that may be running. Such an action has not ended, and its
 * incarnation is a member. Each prerequisite has succeeded or is in flight on the same node, because a node
 * can run ahead of the log.
 */
public final class InFlight {

    private final ClusterState state;
    private final Map<ActionId, Boolean> known = new HashMap<>();

    private InFlight(ClusterState state) {
        this.state = state;
    }

    /** The actions in flight, sorted by id. */
    public static List<Action> of(ClusterState state) {
        var search = new InFlight(state);
        var result = new ArrayList<Action>();
        for (var action : state.progress().transition().actions()) {
            if (search.mayRun(action)) {
                result.add(action);
            }
        }
        return List.copyOf(result);
    }

    private boolean mayRun(Action action) {
        var before = known.get(action.id());
        if (before != null) {
            return before;
        }
        known.put(action.id(), false);
        var result = !state.progress().hasEnded(action) && isOfMember(action.work())
                && action.after().stream().allMatch(prerequisite -> isDoneOrRunsHere(prerequisite, action));
        known.put(action.id(), result);
        return result;
    }

    private boolean isDoneOrRunsHere(ActionId prerequisite, Action action) {
        var ending = state.progress().ending(prerequisite);
        if (ending.isPresent()) {
            return ending.get() == Progress.Ending.SUCCEEDED;
        }
        return state.progress().transition().action(prerequisite)
                .filter(before -> before.work().runsOn().equals(action.work().runsOn()) && mayRun(before))
                .isPresent();
    }

    private boolean isOfMember(Work work) {
        var status = state.nodes().get(work.runsOn());
        return status != null && status.isMember() && work.isFor(work.runsOn(), status.incarnation());
    }

    /**
     * The actions that {@code next} drops although they have run. Expected results do not make a decision
     * outdated. But while the DC decides, an action that it drops can become ready and end. It shows by
     * waiting for one that the DC still saw in flight.
     */
    public static List<Action> overtaken(Progress progress, Transition next) {
        return progress.transition().actions().stream()
                .filter(action -> changesSomething(action.work()) && progress.hasSucceeded(action.id())
                        && next.action(action.id()).isEmpty()
                        && action.after().stream().anyMatch(first -> next.action(first).isPresent()))
                .toList();
    }

    /** Whether a decision must know the result of this work. */
    public static boolean changesSomething(Work work) {
        return switch (work) {
            case Work.Run run -> run.task() != Work.Task.MONITOR && run.task() != Work.Task.NOTIFY;
            case Work.Cancel _ -> false;
            case Work.Fence _ -> true;
        };
    }
}
