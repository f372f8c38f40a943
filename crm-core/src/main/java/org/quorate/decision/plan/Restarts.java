package org.quorate.decision.plan;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.Role;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.situation.Situation;
import org.quorate.state.Activity;
import org.quorate.state.Work;
import org.quorate.state.Work.Run;

/**
 * Defers the promotion of a restarting instance until its stop has ended. An agent withdraws its promotion
 * score when it stops, and may prefer another instance after it starts. A node runs its adopted actions
 * without a new decision, so the promotion must not be in the same transition.
 */
final class Restarts {

    private Restarts() {}

    /** The new promotions that rely on the score of an instance that stops first. */
    static List<Run> promotedTooEarly(Situation situation, List<Draft> drafts) {
        return runs(drafts.stream().filter(draft -> !draft.isCarried()), Work.Task.PROMOTE)
                .filter(promotion -> situation.node(promotion.node())
                        .flatMap(node -> node.facts().attribute("master-" + promotion.resource()))
                        .isPresent())
                .filter(promotion -> !promotion.resource().isInstance()
                        && runs(drafts.stream(), Work.Task.STOP)
                                .anyMatch(stop -> stop.resource().equals(promotion.resource())
                                        && stop.node().equals(promotion.node())))
                .toList();
    }

    /** The nodes on which promotion must wait: all but the other nodes that are already promoted. */
    static List<NodeName> waiting(Situation situation, Run promotion) {
        return situation.nodes().keySet().stream().filter(node -> node.equals(promotion.node())
                || !situation.state().resource(promotion.resource()).on(node).activity()
                        .equals(new Activity.Active(Role.PROMOTED)))
                .toList();
    }

    /** The runs of one task. */
    static Stream<Run> runs(Stream<Draft> drafts, Work.Task task) {
        return drafts.map(Draft::work).filter(Run.class::isInstance).map(Run.class::cast)
                .filter(run -> run.task() == task);
    }
}
