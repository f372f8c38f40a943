package org.quorate.state.apply;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import org.quorate.model.Problem;
import org.quorate.state.ClusterState;
import org.quorate.state.InFlight;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.RuleChange;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Finds the reasons to refuse a transition:
 * <ul>
 * <li>It was computed from an outdated state.
 * <li>Its graph is invalid.
 * <li>It drops an action that may have begun, so the result would be lost, or one that has run since.
 * <li>It has an action for an incarnation that is not a member.
 * <li>It starts a resource while another node that is not lost may still run it.
 * </ul>
 */
final class AdoptionCheck {

    private final ClusterState state;
    private final Transition transition;
    private final List<Problem> problems = new ArrayList<>();

    private AdoptionCheck(ClusterState state, Transition transition) {
        this.state = state;
        this.transition = transition;
    }

    /** All problems; empty if the transition may be adopted. */
    static List<Problem> problems(ClusterState state, Transition transition) {
        var check = new AdoptionCheck(state, transition);
        check.checkTimeliness();
        if (check.problems.isEmpty()) {
            check.checkGraph();
        }
        if (check.problems.isEmpty()) {
            check.checkCarried();
            check.transition.actions().forEach(check::checkWork);
        }
        return check.problems;
    }

    private void checkTimeliness() {
        var next = state.progress().transition().id() + 1;
        var path = "transition " + transition.id();
        if (transition.id() != next) {
            problems.add(new Problem(path, "the next one is " + next));
        } else if (transition.basedOn() < state.position().relevant()) {
            problems.add(new Problem(path, "computed from state " + transition.basedOn() + ", but entry "
                    + state.position().relevant() + " changed it since"));
        } else if (transition.basedOn() > state.position().index()) {
            problems.add(new Problem(path,
                    "computed from state " + transition.basedOn() + ", which does not exist yet"));
        }
    }

    /** Prerequisites have smaller ids, so that there are no cycles. */
    private void checkGraph() {
        var seen = new HashSet<ActionId>();
        for (var action : transition.actions()) {
            if (!seen.add(action.id())) {
                refuse(action, "occurs twice");
            }
            for (var prerequisite : action.after()) {
                if (transition.action(prerequisite).isEmpty()) {
                    refuse(action, "waits for " + prerequisite + ", which is missing");
                } else if (prerequisite.compareTo(action.id()) >= 0) {
                    refuse(action, "waits for " + prerequisite + ", which does not come before it");
                }
            }
        }
    }

    private void checkCarried() {
        var current = state.progress().transition();
        for (var action : transition.actions()) {
            if (action.id().transition() != transition.id()
                    && current.action(action.id()).filter(old -> old.work().equals(action.work()))
                            .isEmpty()) {
                refuse(action, "is neither new nor of the current transition");
            }
        }
        for (var action : InFlight.of(state)) {
            if (InFlight.changesSomething(action.work()) && transition.action(action.id()).isEmpty()) {
                refuse(action, "may have begun, but is left out");
            }
        }
        if (RuleChange.GRACES.isInForce(state)) {
            InFlight.overtaken(state.progress(), transition)
                    .forEach(action -> refuse(action, "has run since, but is left out"));
        }
    }

    private void checkWork(Action action) {
        if (!(action.work() instanceof Run run)) {
            return;
        }
        var node = state.nodes().get(run.node());
        if (node == null || !node.isMember() || !node.incarnation().equals(run.incarnation())) {
            refuse(action, run.node() + " is not a member in incarnation " + run.incarnation());
        } else {
            if (run.isStart() && node.presence() != Presence.MEMBER
                    && action.id().transition() == transition.id()) {
                refuse(action, "starts " + run.resource() + " on " + run.node() + ", which is leaving");
            }
            if (Claims.isExclusiveClaim(state, run) && !isCarried(action)) {
                checkClaim(action, run);
            }
            if (run.task() == Task.MIGRATE_TO && !isCarried(action) && !isTaken(run)) {
                refuse(action, "hands " + run.resource() + " over to a node that does not take it");
            }
        }
    }

    /**
     * Whether the transition has the matching migrate_from. Its adoption makes the target a possible owner.
     */
    private boolean isTaken(Run handing) {
        return transition.actions().stream()
                .anyMatch(action -> action.work() instanceof Run run && handing.handsOverTo(run));
    }

    private void checkClaim(Action action, Run run) {
        var before = before(action);
        for (var other : OtherOwner.of(state, run)) {
            if (!other.owner().isLost()
                    && before.stream().noneMatch(earlier -> other.isReleasedBy(earlier, run))) {
                refuse(action, run.task().word() + "s " + run.resource() + " on " + run.node()
                        + " while it may still run on " + other.owner().node());
            }
        }
    }

    /**
     * A carried action was checked at its first adoption, and its node has been an owner since. Refusing it
     * now would not undo it, and would block every other decision. Its node still starts nothing while
     * another owner is not lost.
     */
    private boolean isCarried(Action action) {
        return action.id().transition() != transition.id();
    }

    /** All direct and indirect prerequisites of an action. */
    private Collection<Action> before(Action action) {
        var found = new HashMap<ActionId, Action>();
        var open = new ArrayList<>(action.after());
        while (!open.isEmpty()) {
            var id = open.removeLast();
            if (!found.containsKey(id)) {
                transition.action(id).ifPresent(before -> {
                    found.put(id, before);
                    open.addAll(before.after());
                });
            }
        }
        return found.values();
    }

    private void refuse(Action action, String why) {
        problems.add(new Problem("action " + action.id(), why));
    }
}
