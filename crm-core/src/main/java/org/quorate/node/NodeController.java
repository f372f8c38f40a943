package org.quorate.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.LeaseClock;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.HoldMachine.Event;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Owners;

/**
 * The controller of one node. It runs the node's actions as soon as their prerequisites are done, and reports
 * the results. Without a lease it pauses or releases resources, as their terms say.
 *
 * <p>It is level-triggered: every step reads the newest state, never the entries in between.
 */
public final class NodeController {

    private NodeController() {}

    /** The new state and the effects of an event. */
    public record Step(LocalState state, List<NodeEffect> effects) {

        public Step {
            effects = List.copyOf(effects);
        }
    }

    public static Step step(LocalState before, NodeEvent event, Now now) {
        return step(before, List.of(event), now);
    }

    /**
     * Handles a batch of events in order, then searches once for the next work. With thousands of resources
     * each search costs a millisecond.
     */
    public static Step step(LocalState before, List<NodeEvent> events, Now now) {
        var step = new NodeStep(before, now);
        HoldUpdates.inherit(step);
        GraceTimers.interrupt(step);
        if (events.size() > 1 && events.getLast() instanceof NodeEvent.Woken) {
            meetDeadlines(step, events);
        }
        events.forEach(event -> react(step, event));
        Joining.advance(step);
        // A renewal or new terms among the events move the deadlines that are enforced next.
        HoldUpdates.refresh(step);
        HoldUpdates.meetDeadlines(step);
        Unreported.stopDeleted(step, before);
        HoldUpdates.resume(step);
        Leaving.advance(step);
        Restarting.advance(step);
        StopgapSteps.advance(step);
        ActionStarter.advance(step);
        // A claim that has just begun needs its hold in this step. The guardian's orders come before the
        // agent among the effects, so nothing ever runs without a deadline.
        HoldUpdates.refresh(step);
        TermsConfirmation.advance(step);
        GraceTimers.advance(step);
        Monitors.tell(step);
        LogSubmissions.retry(step);
        LogSubmissions.release(step);
        var effects = new ArrayList<>(step.effects());
        GuardEffects.instruct(before, step.state, effects);
        WakeUps.next(step).ifPresent(effects::add);
        return new Step(step.state, effects);
    }

    /**
     * An overdue deadline comes before the events that have waited, so that a start that was refused as too
     * late counts as no failure. Only renewals come first, unless the guardian's time has passed too.
     */
    private static void meetDeadlines(NodeStep step, List<NodeEvent> waiting) {
        if (step.now.bootNanos() < step.holds().base()) {
            waiting.stream().takeWhile(event -> !(event instanceof NodeEvent.LeaseEnded))
                    .filter(NodeEvent.LeaseHeld.class::isInstance).forEach(renewal -> react(step, renewal));
            HoldUpdates.refresh(step);
        }
        HoldUpdates.meetDeadlines(step);
    }

    private static void react(NodeStep step, NodeEvent event) {
        switch (event) {
            case NodeEvent.Applied(var cluster) -> applied(step, cluster);
            case NodeEvent.LeaseHeld(var mine, var until, var lease) -> {
                if (mine.equals(step.mine()) || mine.equals(Joining.tried(step))) {
                    var held = new LeaseClock(mine, until - lease.toNanos(), until);
                    step.state = step.state.withLease(held.under(lease(step)));
                }
            }
            case NodeEvent.LeaseEnded(var mine, var why) -> {
                if (mine.equals(step.state.lease().mine())) {
                    step.say("lease ended why=\"" + why + "\"");
                    step.state = step.state.withLease(step.state.lease().endedAt(step.now.bootNanos()));
                }
            }
            case NodeEvent.DeclaredLost(var mine) -> {
                if (mine.equals(step.mine())) {
                    IsolationPhase.lost(step, "a voter says that this node is lost");
                }
            }
            case NodeEvent.ActionEnded ended -> {
                step.state = step.state.withHolds(step.holds().ended(ended.action()));
                Reports.actionEnded(step, ended);
                StopgapSteps.actionEnded(step, ended);
            }
            case NodeEvent.MonitorReported reported -> {
                Monitors.reported(step, reported);
                StopgapSteps.monitorReported(step, reported);
            }
            case NodeEvent.Unheard unheard -> StopgapSteps.unheard(step, unheard);
            case NodeEvent.Decided decided -> StopgapSteps.decided(step, decided);
            case NodeEvent.TakeoverCleared(var action, var question) -> {
                var asked = step.state.actions().questions().get(action);
                if (asked != null && asked.question() == question) {
                    step.state = step.state.withActions(step.state.actions().clear(action));
                }
            }
            case NodeEvent.FoundOff(var asked) -> PowerChecks.foundOff(step, asked);
            case NodeEvent.Answered answered -> LogSubmissions.answered(step, answered);
            case NodeEvent.NotAnswered unanswered -> LogSubmissions.notAnswered(step, unanswered);
            case NodeEvent.Isolated isolated -> HoldUpdates.isolated(step, isolated);
            case NodeEvent.LeaveAsked _ -> asked(step, Intent.LEAVE);
            case NodeEvent.RestartAsked _ -> asked(step, Intent.RESTART);
            case NodeEvent.Killed(var resource) -> HoldUpdates.tell(step, resource, Event.KILLED);
            case NodeEvent.Closed(var resource) -> HoldUpdates.tell(step, resource, Event.CLOSED);
            case NodeEvent.AllowanceNeeded(var length) -> TermsConfirmation.askForAllowance(step, length);
            case NodeEvent.Paused(var resource, var isCertain) ->
                HoldUpdates.tell(step, resource, isCertain ? Event.PAUSED : Event.NOT_PAUSED);
            case NodeEvent.Resumed(var resource, var runs) ->
                HoldUpdates.tell(step, resource, runs ? Event.RESUMED : Event.NOT_RESUMED);
            case NodeEvent.Escaped(var resource) -> TermsConfirmation.escaped(step, resource);
            case NodeEvent.Examined examined -> TermsConfirmation.examined(step, examined);
            case NodeEvent.Woken _ -> {
            }
        }
    }

    private static void applied(NodeStep step, ClusterState cluster) {
        if (Joining.isDeclaredLost(step, cluster)) {
            IsolationPhase.lost(step, "the cluster has declared this node lost");
        }
        var before = step.cluster();
        step.apply(cluster);
        step.state = step.state.withLease(step.state.lease().under(lease(step)));
        Reports.settle(step);
        Monitors.dropUnwanted(step);
        PartitionMerge.announce(step, before);
        PowerChecks.ask(step, before);
    }

    /** The lease length in this node's state. The membership layer may briefly use another. */
    private static Duration lease(NodeStep step) {
        return Owners.timings(step.cluster().configuration()).lease();
    }

    /** A leave cannot be taken back, because the log may have it already. */
    private static void asked(NodeStep step, Intent intent) {
        switch (step.state.phase()) {
            case Phase.In in when in.intent() == Intent.LEAVE -> {
            }
            case Phase.Joining(var tried, var notBefore, _, var since) ->
                step.state = step.state.withPhase(new Phase.Joining(tried, notBefore, intent, since));
            case Phase.In(var mine, _) -> step.state = step.state.withPhase(new Phase.In(mine, intent));
            case Phase.Isolating _,Phase.Gone _,Phase.Away _ -> {
            }
        }
    }
}
