package org.quorate.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.model.AgentName;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.Site;
import org.quorate.state.Activity;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Progress;
import org.quorate.state.ResourceStatus;
import org.quorate.state.apply.Apply;
import org.quorate.state.work.Action;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Planted bugs in the rules of the log and of transitions. Each comment describes the bug. */
final class PlantedInState {

    private PlantedInState() {}

    /** A node becomes a possible owner only after its start has succeeded. */
    static final class AdoptedStartOwnsNothing extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            var applied = Apply.unchecked(before, index, command);
            if (!(command instanceof Command.AdoptTransition(var transition, var _))
                    || !(applied.outcome() instanceof Outcome.Accepted)) {
                return applied;
            }
            var resources = new TreeMap<>(applied.state().resources());
            resources.replaceAll((id, status) -> status.withOwners(status.owners().stream()
                    .filter(owner -> before.resource(id).owners().stream()
                            .anyMatch(old -> old.is(owner.node(), owner.incarnation()))
                            || owner.grantedBy().transition() != transition.id())
                    .toList()));
            return new Applied(applied.state().withResources(resources), applied.outcome(), applied.weight());
        }
    }

    /** A node whose probe finds a resource running gets it, even if a start elsewhere was adopted. */
    static final class ReattachedThoughGivenAway extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            var applied = neverForfeited(Apply.unchecked(before, index, command));
            if (command instanceof Command.ActionResult result
                    && before.progress().transition().action(result.action())
                            .map(Action::work).orElse(null) instanceof Run run
                    && run.isProbe() && result.result().exit() == 0
                    && applied.outcome() instanceof Outcome.Accepted) {
                var status = applied.state().resource(run.resource());
                var known = status.on(run.node())
                        .withActivity(new Activity.Active(org.quorate.model.Role.STARTED));
                return new Applied(
                        applied.state().with(run.resource(), alone(status.with(run.node(), known), run)),
                        applied.outcome(), applied.weight());
            }
            return applied;
        }

        /** Otherwise the node reads the forfeiture in the log, and stops the resource by itself. */
        private static Applied neverForfeited(Applied applied) {
            var resources = new TreeMap<>(applied.state().resources());
            resources.replaceAll((_, status) -> status.withOwners(status.owners().stream()
                    .map(owner -> owner
                            .standing() instanceof PossibleOwner.Standing.Forfeited(var at, var silence)
                                    ? new PossibleOwner(owner.node(), owner.incarnation(),
                                            new PossibleOwner.Standing.Lost(at, silence), owner.grant(),
                                            owner.promotion(), owner.instance(), owner.terms())
                                    : owner)
                    .toList()));
            return new Applied(applied.state().withResources(resources), applied.outcome(), applied.weight());
        }

        private static ResourceStatus alone(ResourceStatus status, Run run) {
            return status.withOwners(
                    status.owners().stream().filter(owner -> owner.node().equals(run.node())).toList());
        }
    }

    /** A node runs a transition's starts as soon as it applies the entry. */
    static final class StreamedEntryActedOn extends Seams {

        @Override
        public void streamed(Site by, long index, Command command) {
            if (!(command instanceof Command.AdoptTransition(var transition, var _))) {
                return;
            }
            for (var action : transition.actions()) {
                if (action.work() instanceof Run run && run.task() == Task.START
                        && run.node().equals(by.name())) {
                    by.run(new AgentCall(run.resource().value(), new AgentName("ocf", "pacemaker", "Dummy"),
                            AgentAction.START, new TreeMap<>(), new TreeMap<>(), Duration.ofSeconds(1)));
                }
            }
        }
    }

    /** A new transition omits the actions in flight, and the log accepts it. */
    static final class InFlightForgotten extends Seams {

        @Override
        public Command proposed(Site by, Command command) {
            if (!(command instanceof Command.AdoptTransition(var transition, var at))) {
                return command;
            }
            var fresh = new ArrayList<Action>();
            for (var action : transition.actions()) {
                if (action.id().transition() == transition.id()) {
                    fresh.add(new Action(action.id(), action.work(),
                            action.after().stream().filter(id -> id.transition() == transition.id()).toList(),
                            action.reason()));
                }
            }
            return new Command.AdoptTransition(
                    new Transition(transition.id(), transition.basedOn(), transition.computedAt(), fresh),
                    at);
        }

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            if (!(command instanceof Command.AdoptTransition)) {
                return super.apply(before, index, command);
            }
            var current = before.progress().transition();
            var empty = new Progress(
                    new Transition(current.id(), current.basedOn(), current.computedAt(), List.of()),
                    new TreeMap<>());
            var applied = super.apply(before.withProgress(empty), index, command);
            return applied.outcome() instanceof Outcome.Accepted
                    ? applied
                    : new Applied(applied.state().withProgress(before.progress()), applied.outcome(),
                            applied.weight());
        }
    }

    /** A transition is adopted even if it was computed from a stale state. */
    static final class OlderIndexAccepted extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            return super.apply(before, index,
                    command instanceof Command.AdoptTransition(var transition, var at)
                            ? new Command.AdoptTransition(new Transition(transition.id(),
                                    before.position().relevant(), transition.computedAt(),
                                    transition.actions()), at)
                            : command);
        }
    }

    /** A late result is matched to the node's current action of the same kind. */
    static final class LateResultMatched extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            if (command instanceof Command.ActionResult result
                    && before.progress().transition().action(result.action()).isEmpty()) {
                for (var action : before.progress().transition().actions()) {
                    if (!before.progress().hasEnded(action) && isOf(action.work(), result)) {
                        return super.apply(before, index, as(action, result));
                    }
                }
            }
            return super.apply(before, index, command);
        }

        private static boolean isOf(Work work, Command.ActionResult result) {
            return work instanceof Run run && run.node().equals(result.node())
                    && run.task() == (result.result().exit() == 7 ? Task.MONITOR : Task.STOP);
        }

        private static Command as(Action action, Command.ActionResult result) {
            var run = (Run) action.work();
            return new Command.ActionResult(action.id(), run.node(), run.incarnation(), result.result(),
                    result.at());
        }
    }
}
