package org.quorate.simulation;

import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.model.ConfigurationEdit;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.state.Action;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Outcome;
import org.quorate.state.Owner;
import org.quorate.state.Work;
import org.quorate.state.Work.Run;
import org.quorate.state.Work.Task;

/** Rules of who may be promoted, each removed where the pure parts meet. */
final class PlantedInClaims {

    private PlantedInClaims() {}

    /** What the log has of possible owners after an entry, but for those that the planted bug forgets. */
    abstract static class Forgetful extends Seams {

        /** Whom an entry makes forget; empty for nobody. */
        abstract Optional<Predicate<Owner>> forgotten(ClusterState before, Command command);

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            var applied = super.apply(before, index, command);
            var forgotten = forgotten(before, command);
            if (forgotten.isEmpty() || !(applied.outcome() instanceof Outcome.Accepted)) {
                return applied;
            }
            return new Applied(without(applied.state(), forgotten.get()), applied.outcome(),
                    applied.weight());
        }
    }

    static ClusterState without(ClusterState state, Predicate<Owner> forgotten) {
        var resources = new TreeMap<>(state.resources());
        resources.replaceAll((_, status) -> status
                .withOwners(status.owners().stream().filter(forgotten.negate()).toList()));
        return state.withResources(resources);
    }

    private static Optional<Run> ran(ClusterState before, Command command) {
        return command instanceof Command.ActionResult result
                ? before.progress().transition().action(result.action()).map(Action::work)
                        .filter(Run.class::isInstance).map(Run.class::cast)
                : Optional.empty();
    }

    private static Predicate<Owner> on(NodeName node) {
        return owner -> owner.node().equals(node);
    }

    /** Only a promotion that has succeeded makes an owner. */
    static final class AdoptedPromotionOwnsNothing extends Forgetful {

        @Override
        Optional<Predicate<Owner>> forgotten(ClusterState before, Command command) {
            return command instanceof Command.AdoptTransition(var transition, var _)
                    ? Optional.of(owner -> owner.grantedBy().transition() == transition.id()
                            && transition.action(owner.grantedBy())
                                    .filter(action -> action.work() instanceof Run run
                                            && run.task() == Task.PROMOTE)
                                    .isPresent())
                    : Optional.empty();
        }
    }

    /** A promotion that failed, or took too long, has not promoted. */
    static final class FailedPromotionOwnsNothing extends Forgetful {

        @Override
        Optional<Predicate<Owner>> forgotten(ClusterState before, Command command) {
            return ran(before, command).filter(run -> run.task() == Task.PROMOTE
                    && ((Command.ActionResult) command).result().exit() != 0).map(run -> on(run.node()));
        }
    }

    /** A node that joins again has nothing any more, whether or not its machine was started anew. */
    static final class JoiningEndsClaims extends Forgetful {

        @Override
        Optional<Predicate<Owner>> forgotten(ClusterState before, Command command) {
            return command instanceof Command.NodeJoined joined
                    ? Optional.of(on(joined.node()))
                    : Optional.empty();
        }
    }

    /** A monitor that finds it not promoted any more has seen its end. */
    static final class MonitorEndsClaims extends Forgetful {

        @Override
        Optional<Predicate<Owner>> forgotten(ClusterState before, Command command) {
            return command instanceof Command.MonitorChanged changed && changed.result().exit() == 0
                    ? Optional.of(on(changed.node()))
                    : Optional.empty();
        }
    }

    /** A demotion, a stop or a probe counts whatever has been promoted since it was adopted. */
    static class LateResultEndsLaterClaims extends Forgetful {

        @Override
        Optional<Predicate<Owner>> forgotten(ClusterState before, Command command) {
            return ran(before, command)
                    .filter(run -> endsClaims(run, ((Command.ActionResult) command).result().exit()))
                    .map(run -> on(run.node()));
        }

        private static boolean endsClaims(Run run, int exit) {
            return switch (run.task()) {
                case DEMOTE, STOP -> exit == 0;
                case MONITOR -> run.isProbe() && (exit == 0 || exit == 7);
                default -> false;
            };
        }
    }

    /** Fencing ends what its target has now, not what it had when that was ordered. */
    static final class FencingEndsLaterClaims extends Forgetful {

        @Override
        Optional<Predicate<Owner>> forgotten(ClusterState before, Command command) {
            return command instanceof Command.ActionResult result && result.result().exit() == 0
                    ? before.progress().transition().action(result.action()).map(Action::work)
                            .filter(Work.Fence.class::isInstance)
                            .map(work -> on(((Work.Fence) work).target()))
                    : Optional.empty();
        }
    }

    /** A new life leaves the agents of the one before it alone. */
    static final class OldAgentsRunOn extends Seams {

        @Override
        public boolean newLifeSparesAgents() {
            return true;
        }
    }

    /** What is promoted is taken to end with its processes, whatever was said of it. */
    static final class KillingDemotes extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            return super.apply(before, index, command instanceof Command.EditConfiguration edit
                    ? new Command.EditConfiguration(edit.key(), edit.at(), edit.origin(), edit.message(),
                            edit.baseVersion(), edit.edits().stream().map(KillingDemotes::killed).toList())
                    : command);
        }

        private static ConfigurationEdit killed(ConfigurationEdit edit) {
            return edit instanceof ConfigurationEdit.SetMeta(var resource, var name, var _)
                    && name.equals("isolation")
                            ? new ConfigurationEdit.SetMeta(resource, name, "kill")
                            : edit;
        }
    }

    /** A node that is lost owns nothing. */
    static final class LossEndsClaims extends Forgetful {

        @Override
        Optional<Predicate<Owner>> forgotten(ClusterState before, Command command) {
            return command instanceof Command.NodeLost lost
                    ? Optional.of(on(lost.node()))
                    : Optional.empty();
        }
    }

    /** A demotion that has failed counts as one that has not. */
    static final class FailedDemotionCounts extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            return super.apply(before, index, ran(before, command).filter(run -> run.task() == Task.DEMOTE)
                    .isPresent() ? successful((Command.ActionResult) command) : command);
        }

        private static Command successful(Command.ActionResult told) {
            var result = told.result();
            return new Command.ActionResult(told.action(), told.node(), told.incarnation(),
                    new OpRecord(result.action(), 0, OpRecord.Status.DONE, result.at(), result.took(), "",
                            result.digest()),
                    told.at());
        }
    }

    /** A promotion does not ask whether owners that are lost can still be promoted. */
    static final class PromotionAsksNobody extends Seams {

        @Override
        public ClusterState shown(Site by, ClusterState state) {
            return without(state, owner -> owner.isLost() && !owner.node().equals(by.name()));
        }
    }

    /** Of instances that are told apart, a promotion asks only for the owners of its own. */
    static final class OtherInstancesAreForgotten extends Seams {

        @Override
        public ClusterState shown(Site by, ClusterState state) {
            var resources = new TreeMap<>(state.resources());
            resources.replaceAll((_, status) -> status.withOwners(status.owners().stream()
                    .map(owner -> owner.node().equals(by.name()) ? owner : unpromoted(owner)).toList()));
            return state.withResources(resources);
        }

        private static Owner unpromoted(Owner owner) {
            return new Owner(owner.node(), owner.incarnation(), owner.grantedBy(), owner.grantedAt(),
                    owner.takeoverWait(), owner.lostAt(), owner.isolation());
        }
    }

    /** Hands that do not look at the lease. */
    static final class PromotionWithoutLease extends Seams {

        private static final Duration LONGER = Duration.ofSeconds(10);

        @Override
        public MembershipEvent told(Site by, MembershipEvent event) {
            return event instanceof MembershipEvent.LeaseEnded
                    ? new MembershipEvent.Notice("the lease does not matter")
                    : event instanceof MembershipEvent.LeaseHeld(var mine, var until, var lease)
                            ? new MembershipEvent.LeaseHeld(mine, until + LONGER.toNanos(), lease)
                            : event;
        }
    }

    /** When the lease ends only what runs is stopped, and what is promoted goes on. */
    static final class PromotedGoesOn extends Seams {

        @Override
        public NodeEffect wanted(Site by, NodeEffect effect) {
            if (!(effect instanceof NodeEffect.Isolate(var chains, var deadline))) {
                return effect;
            }
            chains.forEach(chain -> chain.stream().filter(PlantedInClaims::isDemotion)
                    .forEach(call -> by.offer(new NodeEvent.Isolated(
                            new org.quorate.model.ResourceId(call.resource()), "left as it is"))));
            return new NodeEffect.Isolate(
                    chains.stream().map(chain -> chain.stream().filter(call -> !isDemotion(call)).toList())
                            .toList(),
                    deadline);
        }
    }

    private static boolean isDemotion(AgentCall call) {
        return call.action() == AgentAction.DEMOTE;
    }
}
