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
 * An agent that is stopped withdraws its promotion score, and may want another instance promoted when it
 * starts again. A node runs its own actions without asking anew, so such a promotion is planned only when the
 * stop has ended.
 */
final class Restarts {

    private Restarts() {}

    /** The new promotions that rest on the score of an agent which is stopped before them. */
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

    /** Where nothing is promoted meanwhile: everywhere but on other nodes where it is already. */
    static List<NodeName> waiting(Situation situation, Run promotion) {
        return situation.nodes().keySet().stream().filter(node -> node.equals(promotion.node())
                || !situation.state().resource(promotion.resource()).on(node).activity()
                        .equals(new Activity.Active(Role.PROMOTED)))
                .toList();
    }

    /** Those of one task. */
    static Stream<Run> runs(Stream<Draft> drafts, Work.Task task) {
        return drafts.map(Draft::work).filter(Run.class::isInstance).map(Run.class::cast)
                .filter(run -> run.task() == task);
    }
}
