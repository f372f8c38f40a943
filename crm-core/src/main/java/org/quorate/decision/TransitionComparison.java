package org.quorate.decision;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.agent.Urgency;
import org.quorate.state.Progress;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;

/**
 * Checks whether a new transition differs from the adopted one. Only actions, prerequisites and the urgency
 * of probes count. Numbers and reasons do not.
 */
final class TransitionComparison {

    /** An action without its number. */
    private record Shape(Work work, Set<Work> after, boolean isHopeless, Urgency urgency) {}

    private TransitionComparison() {}

    static boolean isNeeded(List<Action> computed, Progress progress) {
        var adopted = progress.transition().actions();
        var open = adopted.stream().filter(action -> !progress.hasEnded(action)).toList();
        return !shapes(computed, progress, works(computed)).equals(shapes(open, progress, works(adopted)));
    }

    private static Map<ActionId, Work> works(List<Action> actions) {
        var works = new HashMap<ActionId, Work>();
        actions.forEach(action -> works.put(action.id(), shape(action.work())));
        return works;
    }

    /** Ignores the notify variables, which change as the transition proceeds. */
    private static Work shape(Work work) {
        return work instanceof Work.Run run ? run.untold() : work;
    }

    /** How often each shape occurs in the list. */
    private static Map<Shape, Integer> shapes(List<Action> actions, Progress progress,
            Map<ActionId, Work> works) {
        var counts = new HashMap<Shape, Integer>();
        for (var action : actions) {
            var after = new HashSet<Work>();
            var isHopeless = false;
            for (var prerequisite : action.after()) {
                var ending = progress.ending(prerequisite);
                var work = works.get(prerequisite);
                if (ending.isPresent() || work == null) {
                    isHopeless |= !progress.hasSucceeded(prerequisite);
                } else {
                    after.add(work);
                }
            }
            counts.merge(new Shape(shape(action.work()), after, isHopeless,
                    action.work() instanceof Work.Run run && run.isProbe()
                            ? action.urgency()
                            : Urgency.USUAL),
                    1, Integer::sum);
        }
        return counts;
    }
}
