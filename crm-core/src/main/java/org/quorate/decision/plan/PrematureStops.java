package org.quorate.decision.plan;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.decision.situation.UnansweredProbes;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Order;
import org.quorate.model.Constraint.OrderedAction;
import org.quorate.model.ResourceId;
import org.quorate.rules.ResourceOptions.Control;
import org.quorate.state.Activity;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Keeps a resource from being stopped or demoted under a dependent on the same node. This applies if the
 * dependent cannot be stopped or its state is unknown. Pacemaker's transition would wait for ever in that
 * case.
 */
final class PrematureStops {

    private final Situation situation;
    private final LinkedResources places;
    private final List<Run> runs;

    private PrematureStops(Situation situation, List<Draft> drafts) {
        this.situation = situation;
        places = LinkedResources.ofPlaces(situation.configuration());
        runs = drafts.stream().map(Draft::work).filter(Run.class::isInstance).map(Run.class::cast).toList();
    }

    /** The resources that the drafts would stop or demote too early. */
    static Set<ResourceId> takenAway(Situation situation, List<Draft> drafts) {
        var supports = new PrematureStops(situation, drafts);
        var early = new TreeSet<ResourceId>();
        for (var run : supports.runs) {
            if (run.bringsDown()
                    && situation.configuration().constraintsOn(run.resource()).stream()
                            .anyMatch(constraint -> constraint instanceof Order order
                                    && isBinding(order) && supports.isEarly(run, order))) {
                early.add(run.resource());
            }
        }
        return early;
    }

    private static boolean isBinding(Order order) {
        return order.kind() == Constraint.Kind.MANDATORY
                && order.symmetry() == Constraint.Symmetry.SYMMETRICAL
                && order.then().action() == OrderedAction.START;
    }

    private boolean isEarly(Run run, Order order) {
        boolean takesAway = switch (order.first().action()) {
            case START -> run.task() == Task.STOP;
            case PROMOTE -> run.task() == Task.DEMOTE;
            case STOP, DEMOTE -> false;
        };
        var configuration = situation.configuration();
        return takesAway && configuration.primitivesOf(order.first().resource()).contains(run.resource())
                && configuration.primitivesOf(order.then().resource()).stream()
                        .filter(then -> places.areTied(then, run.resource()))
                        .flatMap(then -> situation.resource(then).stream())
                        .anyMatch(then -> staysOn(then, run));
    }

    private boolean staysOn(ResourceView then, Run under) {
        return then.options().control() == Control.MANAGED
                && then.history().on(under.node()).filter(on -> on.isActive() || on.isUnknown())
                        .filter(on -> !(on.activity() instanceof Activity.Active && isOnlySuspected(under)))
                        .isPresent()
                && runs.stream().noneMatch(run -> run.task() == Task.STOP && run.resource().equals(then.id())
                        && run.node().equals(under.node()));
    }

    /** A healthy dependent on that node has been running without a copy there. */
    private boolean isOnlySuspected(Run stop) {
        return situation.resource(stop.resource()).filter(resource -> UnansweredProbes
                .besideAHealthyCopy(situation.configuration(), resource.history()).contains(stop.node()))
                .isPresent();
    }
}
