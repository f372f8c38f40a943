package org.quorate.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.decision.fencing.FencePlan;
import org.quorate.decision.ordering.Lanes;
import org.quorate.decision.ordering.Numbering;
import org.quorate.decision.ordering.Portion;
import org.quorate.decision.placement.Candidate;
import org.quorate.decision.placement.Placement;
import org.quorate.decision.placement.Placements;
import org.quorate.decision.plan.Planner;
import org.quorate.decision.plan.Planner.Planned;
import org.quorate.decision.plan.Urgencies;
import org.quorate.decision.situation.TimedChanges;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Action;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work;

/** Decides what the cluster does next. It takes the state and the time, and returns a transition. */
public final class Scheduler {

    /**
     * The delay before a claim that waits for a running action is checked again. It is longer in big
     * clusters.
     */
    private static final Duration LOOK_AGAIN = Duration.ofMillis(100);
    private static final int RESOURCES_PER_MS = 10;

    /** The delay before actions that did not fit are adopted, if a slow action keeps the transition open. */
    private static final Duration NEXT_PORTION = Duration.ofSeconds(5);

    private Scheduler() {}

    /**
     * Computes the decision. The same arguments give the same decision on every node.
     *
     * @param now used only to expire failures and moves, and to evaluate rules
     */
    public static Decision schedule(ClusterState state, Instant now) {
        var planned = Planner.plan(state, now);
        var situation = planned.situation();
        var placements = Placements.of(situation, planned.cluster(), waiting(planned));
        var id = state.progress().transition().id() + 1;
        var all = Urgencies.marked(planned, Numbering.actions(planned.drafts(), planned.edges(), id));
        var portion = Portion.of(all, id);
        var actions = Lanes.limited(portion, id, state.configuration()).stream()
                .map(action -> withRisk(explained(action, placements), planned.risks())
                        .with(action.urgency()))
                .toList();
        var rest = portion.size() < all.size() ? now.plus(NEXT_PORTION) : Instant.MAX;
        return new Decision(new Transition(id, state.position().index(), now, actions),
                List.copyOf(placements.values()), Blockages.of(planned, placements),
                TimedChanges.expired(situation), Collections.min(List.of(rest, nextLook(planned, now))));
    }

    /** If a promotion loses data, that replaces its usual reason. */
    private static Action withRisk(Action action, Map<ResourceId, Reason> risks) {
        return action.work() instanceof Work.Run run && run.task() == Work.Task.PROMOTE
                ? new Action(action.id(), run, action.after(),
                        risks.getOrDefault(run.resource(), action.reason()))
                : action;
    }

    /** Replaces the reason "no node" with the reason why the resource cannot stay on its node. */
    private static Action explained(Action action, Map<ResourceId, Placement> placements) {
        if (action.reason().kind() != Reason.Kind.NO_NODE || !(action.work() instanceof Work.Run run)) {
            return action;
        }
        var placement = placements.get(run.resource());
        var why = placement == null ? action.reason() : why(placement, run).orElse(action.reason());
        return new Action(action.id(), action.work(), action.after(), why);
    }

    private static Optional<Reason> why(Placement placement, Work.Run run) {
        var said = placement.choice().reasons().stream().findFirst()
                .filter(reason -> placement.choice() instanceof Placement.Choice.Nowhere
                        && reason.kind() != Reason.Kind.NO_NODE);
        return said.or(() -> placement.candidates().stream()
                .filter(candidate -> candidate.node().equals(run.node())).findFirst()
                .flatMap(Candidate::ban));
    }

    private static Map<ResourceId, List<Reason>> waiting(Planned planned) {
        var waiting = new HashMap<ResourceId, List<Reason>>();
        planned.frozen().forEach(id -> waiting.put(id, new ArrayList<>()));
        planned.denials().forEach(denied -> waiting
                .computeIfAbsent(denied.resource(), _ -> new ArrayList<>()).addAll(denied.reasons()));
        return waiting;
    }

    private static Instant nextLook(Planned planned, Instant now) {
        var next = Collections.min(
                List.of(TimedChanges.next(planned.situation()), FencePlan.nextAttempt(planned.situation())));
        if (!planned.isWaiting()) {
            return next;
        }
        var soon = now.plus(LOOK_AGAIN)
                .plusMillis(planned.situation().resources().size() / RESOURCES_PER_MS);
        return soon.isBefore(next) ? soon : next;
    }
}
