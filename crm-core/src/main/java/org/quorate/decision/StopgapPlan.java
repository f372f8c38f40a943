package org.quorate.decision;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.Constraint;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;
import org.quorate.rules.Observers;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work;

/**
 * The decision of a node without a majority: that of the {@link Scheduler}, without all that the node may not
 * do by itself.
 *
 * @param transition empty if there is nothing new to do
 * @param nextLook when time alone will change the decision; {@link Instant#MAX} for never
 */
public record StopgapPlan(Optional<Transition> transition, Instant nextLook) {

    /**
     * What is to be decided.
     *
     * @param copy the node's private state
     * @param served the resources that it may start and stop
     */
    public record Question(ClusterState copy, NodeName self, SortedSet<ResourceId> served, Kept kept) {

        public Question(ClusterState copy, NodeName self, SortedSet<ResourceId> served) {
            this(copy, self, served, new Kept(new TreeSet<>(), new TreeSet<>()));
        }
    }

    /**
     * The at-most-one resources that the node keeps.
     *
     * @param watched it monitors these
     * @param restarted those of them that it may also restart in place
     */
    public record Kept(SortedSet<ResourceId> watched, SortedSet<ResourceId> restarted) {}

    public static StopgapPlan of(Question question, Instant now) {
        var decision = Scheduler.schedule(asObserved(question), now);
        var all = decision.transition();
        var changeable = new TreeSet<>(question.kept().restarted());
        var actions = allowed(all, question, changeable);
        while (changeable.removeAll(leftStopped(actions, question))) {
            actions = allowed(all, question, changeable);
        }
        var transition = new Transition(all.id(), all.basedOn(), all.computedAt(), actions);
        return new StopgapPlan(Optional.of(transition)
                .filter(_ -> TransitionComparison.isNeeded(transition.actions(), question.copy().progress())),
                decision.nextLook());
    }

    private static List<Action> allowed(Transition all, Question question, Set<ResourceId> changeable) {
        var allowed = new LinkedHashMap<ActionId, Action>();
        for (var action : all.actions()) {
            boolean onlyLooks = action.work() instanceof Work.Run run && run.task() == Work.Task.MONITOR;
            if (action.work().subject().filter(id -> question.served().contains(id) || changeable.contains(id)
                    || (onlyLooks && question.kept().watched().contains(id))).isPresent()
                    && action.work().runsOn().equals(question.self())
                    && allowed.keySet().containsAll(action.after())) {
                allowed.put(action.id(), action);
            }
        }
        return List.copyOf(allowed.values());
    }

    /**
     * The healthy resources that these actions stop and do not start again. The copy may want that only
     * because the peer is lost in it, or to make way for a node that cannot take over.
     */
    private static Set<ResourceId> leftStopped(List<Action> actions, Question question) {
        var stopped = new TreeSet<ResourceId>();
        for (var action : actions) {
            if (action.work() instanceof Work.Run run && run.task() == Work.Task.STOP) {
                stopped.add(run.resource());
            } else if (action.work() instanceof Work.Run run && run.isStart()) {
                stopped.remove(run.resource());
            }
        }
        stopped.removeIf(id -> !(question.copy().resource(id).on(question.self())
                .activity() instanceof Activity.Active));
        return stopped;
    }

    /**
     * While no observer answers, the node is banned from all that has an owner. An observer that has not been
     * asked yet takes nothing away, and allows nothing new.
     */
    private static ClusterState asObserved(Question question) {
        var copy = question.copy();
        var configuration = copy.configuration();
        var attributes = Optional.ofNullable(copy.nodes().get(question.self())).map(NodeStatus::attributes)
                .orElseGet(TreeMap::new);
        if (Observers.answer(configuration, attributes)) {
            return copy;
        }
        boolean areAsked = Observers.areAsked(configuration, attributes);
        var constraints = new ArrayList<>(configuration.constraints());
        question.served().stream().filter(id -> Stopgaps.isAtLeastOne(configuration, id))
                .filter(id -> areAsked
                        || copy.resource(id).on(question.self()).activity() instanceof Activity.Inactive)
                .map(configuration::topOf).distinct()
                .forEach(id -> constraints.add(new Constraint.Location(
                        new ResourceId(id + "-no-observer-answers"),
                        id, new Constraint.Preference.OfNode(question.self(), Score.MINUS_INFINITY))));
        return copy.withCib(copy.cib().supposing(configuration.withConstraints(constraints)));
    }
}
