package org.quorate.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.agent.AgentAction;
import org.quorate.model.Role;
import org.quorate.node.NodeEffect;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.Site;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.InFlight;
import org.quorate.state.NodeStatus;
import org.quorate.state.Progress;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Planted bugs in the rules that wait for a promotion or demotion. Each removes all copies of its rule. */
final class PlantedInOrder {

    private PlantedInOrder() {}

    private static ClusterState with(ClusterState state, UnaryOperator<List<Action>> change) {
        var progress = state.progress();
        var transition = progress.transition();
        return state.withProgress(new Progress(new Transition(transition.id(), transition.basedOn(),
                transition.computedAt(), change.apply(transition.actions())), progress.endings()));
    }

    private static boolean is(Action action, Task task) {
        return action.work() instanceof Run run && run.task() == task;
    }

    /** A promotion starts before the demotion on the other node has ended. */
    static final class PromotionDoesNotWait extends Seams {

        @Override
        public ClusterState shown(Site by, ClusterState state) {
            return PlantedInClaims.without(
                    with(state, actions -> actions.stream().map(this::atOnce).toList()),
                    owner -> !owner.isLost() && !owner.node().equals(by.name()));
        }

        private Action atOnce(Action action) {
            return is(action, Task.PROMOTE)
                    ? new Action(action.id(), action.work(), List.of(), action.reason())
                    : action;
        }
    }

    /**
     * A demotion is ordered, started and counted while a promotion still runs on that node. Normally the DC,
     * the node and the log each prevent this.
     */
    static final class DemotionDoesNotWait extends PlantedInClaims.LateResultEndsLaterClaims {

        @Override
        public List<Command> extraProposals(ClusterState newest) {
            return InFlight.of(newest).stream().filter(action -> is(action, Task.PROMOTE))
                    .flatMap(action -> newest.nodes().entrySet().stream()
                            .filter(node -> node.getValue().isMember()
                                    && node.getValue().traits().kind() == NodeStatus.Kind.NODE
                                    && !node.getKey().equals(((Run) action.work()).node()))
                            .map(node -> elsewhere(newest, action, new Run(node.getKey(),
                                    node.getValue().incarnation(), ((Run) action.work()).resource(),
                                    Task.PROMOTE, Duration.ZERO, Role.PROMOTED, Duration.ofSeconds(1)))))
                    .toList();
        }

        private static Command elsewhere(ClusterState newest, Action promotion, Run next) {
            var old = newest.progress().transition();
            var there = (Run) promotion.work();
            var demotion = new ActionId(old.id() + 1, 1);
            var actions = new ArrayList<Action>();
            actions.add(new Action(promotion.id(), there, List.of(), promotion.reason()));
            actions.add(new Action(demotion, new Run(there.node(), there.incarnation(), there.resource(),
                    Task.DEMOTE, Duration.ZERO, Role.UNPROMOTED, there.timeout()), List.of(),
                    promotion.reason()));
            actions.add(new Action(new ActionId(old.id() + 1, 2), next, List.of(demotion),
                    promotion.reason()));
            return new Command.AdoptTransition(new Transition(old.id() + 1, newest.position().index(),
                    old.computedAt(), actions), old.computedAt());
        }

        @Override
        public ClusterState shown(Site by, ClusterState state) {
            return with(state, actions -> actions.stream()
                    .filter(action -> !is(action, Task.PROMOTE) || actions.stream()
                            .noneMatch(other -> is(other, Task.DEMOTE)
                                    && other.id().compareTo(action.id()) > 0
                                    && ((Run) other.work()).node().equals(((Run) action.work()).node())))
                    .toList());
        }
    }

    /** A node whose lease has ended does not kill a running promotion. */
    static final class PromotionSpared extends Seams {

        @Override
        public NodeEffect wanted(Site by, NodeEffect effect) {
            return effect instanceof NodeEffect.KillAction(var action)
                    && by.state().progress().transition().action(action)
                            .filter(known -> is(known, Task.PROMOTE)).isPresent()
                                    ? new NodeEffect.Say(AgentAction.PROMOTE.word() + " is spared")
                                    : effect;
        }
    }
}
