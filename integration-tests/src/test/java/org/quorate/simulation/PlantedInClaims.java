package org.quorate.simulation;

import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.Site;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Outcome;
import org.quorate.state.PossibleOwner;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Planted bugs in the promotion rules (docs/design/leases.md). Each comment describes the bug. */
final class PlantedInClaims {

    private PlantedInClaims() {}

    /** A bug that drops possible owners from the state after an entry. */
    abstract static class Forgetful extends Seams {

        /** The owners that this entry drops; empty for none. */
        abstract Optional<Predicate<PossibleOwner>> forgotten(ClusterState before, Command command);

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

    static ClusterState without(ClusterState state, Predicate<PossibleOwner> forgotten) {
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

    private static Predicate<PossibleOwner> on(NodeName node) {
        return owner -> owner.node().equals(node);
    }

    /** A node becomes a possible owner only after its promotion has succeeded. */
    static final class AdoptedPromotionOwnsNothing extends Forgetful {

        @Override
        Optional<Predicate<PossibleOwner>> forgotten(ClusterState before, Command command) {
            return command instanceof Command.AdoptTransition(var transition, var _)
                    ? Optional.of(owner -> owner.grantedBy().transition() == transition.id()
                            && transition.action(owner.grantedBy())
                                    .filter(action -> action.work() instanceof Run run
                                            && run.task() == Task.PROMOTE)
                                    .isPresent())
                    : Optional.empty();
        }
    }

    /** A failed or timed-out promotion is assumed to have had no effect. */
    static final class FailedPromotionOwnsNothing extends Forgetful {

        @Override
        Optional<Predicate<PossibleOwner>> forgotten(ClusterState before, Command command) {
            return ran(before, command).filter(run -> run.task() == Task.PROMOTE
                    && ((Command.ActionResult) command).result().exit() != 0).map(run -> on(run.node()));
        }
    }

    /** A node that rejoins loses its claims, even if its machine did not reboot. */
    static final class JoiningEndsClaims extends Forgetful {

        @Override
        Optional<Predicate<PossibleOwner>> forgotten(ClusterState before, Command command) {
            return command instanceof Command.NodeJoined joined
                    ? Optional.of(on(joined.node()))
                    : Optional.empty();
        }
    }

    /** A recurring monitor that reports "unpromoted" ends the claim. */
    static final class MonitorEndsClaims extends Forgetful {

        @Override
        Optional<Predicate<PossibleOwner>> forgotten(ClusterState before, Command command) {
            return command instanceof Command.MonitorChanged changed && changed.result().exit() == 0
                    ? Optional.of(on(changed.node()))
                    : Optional.empty();
        }
    }

    /** A demotion, stop or probe also ends promotions that were adopted after it. */
    static class LateResultEndsLaterClaims extends Forgetful {

        @Override
        Optional<Predicate<PossibleOwner>> forgotten(ClusterState before, Command command) {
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

    /** Fencing also ends claims that its target made after the fencing was ordered. */
    static final class FencingEndsLaterClaims extends Forgetful {

        @Override
        Optional<Predicate<PossibleOwner>> forgotten(ClusterState before, Command command) {
            return command instanceof Command.ActionResult result && result.result().exit() == 0
                    ? before.progress().transition().action(result.action()).map(Action::work)
                            .filter(Work.Fence.class::isInstance)
                            .map(work -> on(((Work.Fence) work).target()))
                    : Optional.empty();
        }
    }

    /** A restarted daemon does not kill the old agents. A slow one can then act after the new probes. */
    static final class OldAgentsRunOn extends Seams {

        @Override
        public boolean newLifeSparesAgents() {
            return true;
        }
    }

    /** Killing is assumed to end the promoted role, whatever the isolation option says. */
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

    /** A lost node is no longer a possible owner. */
    static final class LossEndsClaims extends Forgetful {

        @Override
        Optional<Predicate<PossibleOwner>> forgotten(ClusterState before, Command command) {
            return command instanceof Command.NodeLost lost
                    ? Optional.of(on(lost.node()))
                    : Optional.empty();
        }
    }

    /** A failed demotion counts as successful. */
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

    /** A promotion does not wait until lost owners are certain to have left the promoted role. */
    static final class PromotionAsksNobody extends Seams {

        @Override
        public ClusterState shown(Site by, ClusterState state) {
            return without(state, owner -> owner.isLost() && !owner.node().equals(by.name()));
        }
    }

    /** The promotion of a unique clone instance ignores the owners of the other instances. */
    static final class OtherInstancesAreForgotten extends Seams {

        @Override
        public ClusterState shown(Site by, ClusterState state) {
            var resources = new TreeMap<>(state.resources());
            resources.replaceAll((_, status) -> status.withOwners(status.owners().stream()
                    .map(owner -> owner.node().equals(by.name()) ? owner : unpromoted(owner)).toList()));
            return state.withResources(resources);
        }

        private static PossibleOwner unpromoted(PossibleOwner owner) {
            return new PossibleOwner(owner.node(), owner.incarnation(), owner.standing(), owner.grant(),
                    Optional.empty(), owner.instance(), owner.terms());
        }
    }

    /** The node controller ignores the end of its lease. */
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

    /** When the lease ends, resources are stopped but promoted ones are not demoted. */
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
