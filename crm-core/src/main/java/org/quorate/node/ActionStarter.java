package org.quorate.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.agent.AgentOutcome;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.model.OptionCatalog;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Asked;
import org.quorate.node.LocalState.Phase;
import org.quorate.state.Action;
import org.quorate.state.ActionId;
import org.quorate.state.Claims;
import org.quorate.state.OpRecord;
import org.quorate.state.OtherOwner;
import org.quorate.state.Owner;
import org.quorate.state.Work;
import org.quorate.state.Work.Run;
import org.quorate.state.Work.Task;
import org.quorate.transition.Readiness;

/** Starts this node's actions of the adopted transition. */
final class ActionStarter {

    private ActionStarter() {}

    static void look(NodeStep turn) {
        if (!(turn.state.phase() instanceof Phase.In(var mine, _))) {
            return;
        }
        LeftoverProbes.look(turn);
        var actions = turn.state.actions();
        var ready = Readiness.ready(turn.cluster(), turn.self(), mine, actions.succeeded(), actions.failed());
        boolean isRefused = false;
        for (var action : ready) {
            if (!turn.state.actions().hasSeen(action.id())) {
                consider(turn, action);
                isRefused |= waitsForTheSurvey(turn, action);
            }
        }
        LeftoverProbes.endIfStuck(turn, isRefused);
    }

    static boolean isFor(Work work, NodeName node, Incarnation mine) {
        return switch (work) {
            case Run run -> run.node().equals(node) && run.incarnation().equals(mine);
            case Work.Cancel cancel -> cancel.node().equals(node) && cancel.incarnation().equals(mine);
            case Work.Fence fence -> fence.by().equals(node);
        };
    }

    private static void consider(NodeStep turn, Action action) {
        switch (action.work()) {
            case Run run -> {
                if (mayRun(turn, action, run)) {
                    begin(turn, action, run);
                }
            }
            case Work.Cancel cancel -> {
                Monitors.cancel(turn, cancel.resource(), cancel.key());
                turn.state = turn.state
                        .withActions(turn.state.actions().begin(action.id(), "").end(action.id(), true));
                Reports.report(turn, action,
                        new OpRecord(action.id(), 0, OpRecord.Status.DONE, turn.now.wall(),
                                Duration.ZERO, "", ""));
            }
            case Work.Fence fence -> {
                if (turn.holdsLease() && isItsTurn(turn, action)) {
                    turn.state = turn.state.withActions(turn.state.actions().begin(action.id(), ""));
                    turn.add(new NodeEffect.RunFence(action.id(), fence));
                }
            }
        }
    }

    /** Without {@code concurrent-fencing}, fence actions run one at a time in the whole cluster. */
    private static boolean isItsTurn(NodeStep turn, Action fence) {
        var progress = turn.cluster().progress();
        return OptionCatalog.isOn(turn.cluster().configuration(), "concurrent-fencing")
                || progress.transition().actions().stream()
                        .filter(other -> other.id().compareTo(fence.id()) < 0)
                        .noneMatch(other -> other.work() instanceof Work.Fence && !progress.hasEnded(other));
    }

    private static void begin(NodeStep turn, Action action, Run run) {
        if (run.task() == Task.MIGRATE_TO && !isAwaited(turn, run)) {
            refuse(turn, action, "the node that was to take it over has gone");
            return;
        }
        if (run.task().endsMonitors()) {
            Monitors.cancelOf(turn, run.resource());
        }
        var made = Calls.of(turn.state, run);
        if (made.isEmpty()) {
            refuse(turn, action, "its definition cannot be given to an agent");
            return;
        }
        var call = made.get();
        if (Calls.bringsUp(run.task())) {
            turn.state = turn.state
                    .withActions(turn.state.actions().startedWith(run.resource(), call.parameters()));
        }
        turn.state = turn.state
                .withActions(turn.state.actions().begin(action.id(), Calls.digest(turn.state, run)));
        turn.say(run.key() + " resource=" + run.resource() + " action=" + action.id());
        if (run.isRecurring()) {
            Monitors.begin(turn, action, run, call);
        } else {
            turn.add(new NodeEffect.RunAction(action.id(), call));
        }
    }

    private static void refuse(NodeStep turn, Action action, String why) {
        turn.state = turn.state.withActions(turn.state.actions().begin(action.id(), ""));
        Reports.actionEnded(turn,
                new NodeEvent.ActionEnded(action.id(), new AgentOutcome.CouldNotRun(why), Duration.ZERO));
    }

    /**
     * Whether a ready action may start now.
     * <ul>
     * <li>A recurring monitor never waits.
     * <li>A stop or demote waits for a running promote.
     * <li>A claim of an at-most-one resource waits for the lease rules.
     * <li>A probe waits for a lease. This incarnation will own what it finds, and must release that when the
     * lease ends.
     * </ul>
     */
    private static boolean mayRun(NodeStep turn, Action action, Run run) {
        if (run.isProbe()) {
            return turn.holdsLease() && !isBeingPromoted(turn, run.resource());
        }
        if (run.task() == Task.DEMOTE || run.task() == Task.STOP) {
            return !isBeingPromoted(turn, run.resource());
        }
        if (run.task() == Task.MIGRATE_TO) {
            return turn.holdsLease();
        }
        if (!isGated(turn, run)) {
            return true;
        }
        if (!turn.holdsLease() || LeftoverProbes.goesOn(turn.state)) {
            return false;
        }
        return isFree(turn, action, run);
    }

    private static boolean isGated(NodeStep turn, Run run) {
        return Claims.isSoleMadeBy(turn.cluster(), run);
    }

    /** A running promote could undo a demote, or make a probe's result wrong. So both wait for it to end. */
    private static boolean isBeingPromoted(NodeStep turn, ResourceId resource) {
        var begun = turn.state.actions().begun();
        return !begun.isEmpty() && turn.cluster().progress().transition().actions().stream()
                .anyMatch(action -> action.work() instanceof Run run && run.task() == Task.PROMOTE
                        && run.resource().equals(resource) && begun.contains(action.id()));
    }

    private static boolean waitsForTheSurvey(NodeStep turn, Action action) {
        return LeftoverProbes.goesOn(turn.state) && turn.holdsLease() && action.work() instanceof Run run
                && isGated(turn, run);
    }

    /** No other possible owner is left, or those that are lost can no longer be active. */
    private static boolean isFree(NodeStep turn, Action action, Run run) {
        var others = OtherOwner.of(turn.cluster(), run).stream().map(OtherOwner::owner)
                .filter(owner -> !hasHandedOver(owner, action, run)).toList();
        if (others.isEmpty()) {
            return true;
        }
        if (others.stream().anyMatch(owner -> !owner.isLost())
                || others.size() > TakeoverQuestion.MOST_OWNERS) {
            return false;
        }
        var actions = turn.state.actions();
        var cleared = actions.cleared().get(action.id());
        if (cleared != null && cleared.owners().containsAll(others)) {
            return true;
        }
        var asked = actions.questions().get(action.id());
        if (asked == null || !asked.owners().equals(others)) {
            withdraw(turn, action.id());
            ask(turn, action, others);
        }
        return false;
    }

    /**
     * The source of a migration is no longer active when migrate_from is ready. That holds only for a member
     * without a later grant.
     */
    private static boolean hasHandedOver(Owner owner, Action taking, Run run) {
        return run.task() == Task.MIGRATE_FROM && !owner.isLost()
                && owner.node().value().equals(run.told().get(Run.SOURCE))
                && owner.grantedBy().compareTo(taking.id()) < 0;
    }

    /** Whether the transition still has the migrate_from, and its incarnation is still a member. */
    private static boolean isAwaited(NodeStep turn, Run handing) {
        return turn.cluster().progress().transition().actions().stream()
                .anyMatch(action -> action.work() instanceof Run run && handing.handsOverTo(run)
                        && Optional.ofNullable(turn.cluster().nodes().get(run.node()))
                                .filter(node -> node.isMember()
                                        && node.incarnation().equals(run.incarnation()))
                                .isPresent());
    }

    static void withdraw(NodeStep turn, ActionId action) {
        var asked = turn.state.actions().questions().get(action);
        if (asked != null) {
            turn.add(new NodeEffect.Withdraw(asked.question()));
        }
        turn.state = turn.state.withActions(turn.state.actions().withdraw(action));
    }

    private static void ask(NodeStep turn, Action action, List<Owner> others) {
        var ticket = turn.ticket();
        var required = others.stream().mapToLong(Owner::lostAt).max().orElse(0);
        var wait = others.stream().map(Owner::takeoverWait).max(Duration::compareTo).orElse(Duration.ZERO);
        var owners = others.stream()
                .map(owner -> new org.quorate.membership.Owner(owner.node(), owner.incarnation())).distinct()
                .toList();
        turn.state = turn.state.withActions(turn.state.actions().ask(action.id(), new Asked(ticket, others)));
        turn.add(new NodeEffect.Ask(action.id(), new TakeoverQuestion(ticket, required, owners, wait)));
    }
}
