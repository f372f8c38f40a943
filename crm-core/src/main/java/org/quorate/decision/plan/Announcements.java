package org.quorate.decision.plan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.situation.Situation;
import org.quorate.model.ResourceId;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Holds a new plan to what the instances of a clone have been told. The DC decides again in the middle of a
 * transition, and the new plan knows nothing of the actions that have ended. Its notifications would come
 * twice, and their lists would lack those actions.
 *
 * <ul>
 * <li>If the plan for a clone is the rest of the adopted transition, no notification is repeated, and all
 * actions keep their lists.
 * <li>If it is not, the same holds for the notifications of an operation whose actions have all begun.
 * </ul>
 */
final class Announcements {

    /** An operation of a clone. */
    private record Occasion(ResourceId top, String operation) {}

    private final Situation situation;
    /** The actions of the adopted transition that have lists and have not ended, by their shape. */
    private final Map<Work, Action> open = new HashMap<>();
    private final Set<ResourceId> continued = new HashSet<>();
    private final Map<Occasion, Boolean> hasBegun = new HashMap<>();

    private Announcements(Situation situation) {
        this.situation = situation;
    }

    /**
     * @param planned the runs of the new plan that have notification lists
     * @param inFlight the shapes of the actions in flight
     */
    static Announcements of(Situation situation, List<Run> planned, Set<Work> inFlight) {
        var announcements = new Announcements(situation);
        if (!planned.isEmpty()) {
            announcements.compareWithAdopted(planned);
            planned.stream().filter(Steps::changes).forEach(run -> announcements.hasBegun.merge(
                    announcements.occasion(run), inFlight.contains(Steps.shape(run)), Boolean::logicalAnd));
        }
        return announcements;
    }

    private void compareWithAdopted(List<Run> planned) {
        var progress = situation.state().progress();
        var broken = new HashSet<ResourceId>();
        for (var action : progress.transition().actions()) {
            if (action.work() instanceof Run run && hasLists(run.told())) {
                if (!progress.hasEnded(action)) {
                    open.put(Steps.shape(run), action);
                } else if (!progress.hasSucceeded(action.id())) {
                    broken.add(top(run));
                }
            }
        }
        var adopted = open.values().stream().map(action -> (Run) action.work())
                .collect(Collectors.groupingBy(this::top));
        planned.stream().collect(Collectors.groupingBy(this::top)).forEach((top, runs) -> {
            if (!broken.contains(top)
                    && outline(runs).equals(outline(adopted.getOrDefault(top, List.of())))) {
                continued.add(top);
            }
        });
    }

    /** What changes, and which nodes are notified. */
    private static Set<Object> outline(List<Run> runs) {
        return runs.stream().map(run -> run.task() == Task.NOTIFY ? run.node() : Steps.shape(run))
                .collect(Collectors.toSet());
    }

    /** Whether the run is a notification that has been sent, or whose time has passed. */
    boolean isRepeated(Run run) {
        return isBefore(run) && (hasBegun.getOrDefault(occasion(run), false)
                || (continued.contains(top(run)) && !open.containsKey(Steps.shape(run))));
    }

    /** Whether the run is a post-notification of an action that has not begun. It cannot be in flight. */
    boolean followsNewAction(Run run) {
        return run.task() == Task.NOTIFY && !isBefore(run) && !hasBegun.getOrDefault(occasion(run), true);
    }

    /** The run with the lists that it had in the adopted transition, if they still hold. */
    Run asAnnounced(Run run) {
        var before = hasLists(run.told()) ? open.get(Steps.shape(run)) : null;
        if (before == null) {
            return run;
        }
        var keeps = continued.contains(top(run))
                || (run.task() == Task.NOTIFY && hasBegun.getOrDefault(occasion(run), false));
        return keeps && before.work() instanceof Run announced
                ? new Run(run.node(), run.incarnation(), run.resource(), run.task(), run.interval(),
                        run.role(), run.timeout(), announced.told())
                : run;
    }

    /**
     * A notification that waits only for adopted actions keeps its id. It may begin and end before the new
     * transition is adopted, and under a new id it would then be sent again.
     */
    Draft adopted(Draft draft, Set<Draft> firsts) {
        var before = !draft.isCarried() && draft.work() instanceof Run run && run.task() == Task.NOTIFY
                ? open.get(Steps.shape(run))
                : null;
        return before != null && before.work().equals(draft.work()) && firsts.stream()
                .allMatch(first -> first.isCarried() && first.id().compareTo(before.id()) < 0)
                        ? Draft.carried(before)
                        : draft;
    }

    /** Whether the variables have the lists of one of policy's plans. */
    static boolean hasLists(Map<String, String> told) {
        return told.containsKey("notify_start_uname") && !FencingNotices.isOne(told);
    }

    /** Whether the run is a pre-notification. */
    static boolean isBefore(Run run) {
        return run.task() == Task.NOTIFY && "pre".equals(run.told().get("notify_type"));
    }

    /** The operation that the run is, or that it notifies of. */
    static String operation(Run run) {
        return run.task() == Task.NOTIFY
                ? run.told().getOrDefault("notify_operation", "")
                : run.task().word();
    }

    private Occasion occasion(Run run) {
        return new Occasion(top(run), operation(run));
    }

    private ResourceId top(Run run) {
        return situation.configuration().topOf(run.resource());
    }
}
