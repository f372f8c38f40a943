package org.quorate.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.LeaseClock;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.IsolationScope;
import org.quorate.state.Owners;

/**
 * The controller of one node. It runs the node's actions as soon as their prerequisites are done, and reports
 * the results. It releases the node's resources when the lease ends.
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
        IsolationPhase.advance(step);
        for (var event : events) {
            react(step, event);
            IsolationPhase.advance(step);
        }
        Joining.advance(step);
        Leaving.advance(step);
        Restarting.advance(step);
        ActionStarter.advance(step);
        Monitors.tell(step);
        LogSubmissions.retry(step);
        LogSubmissions.release(step);
        var effects = new ArrayList<>(step.effects());
        GuardEffects.extend(before, step.state, effects);
        WakeUps.next(step.state, now).ifPresent(effects::add);
        return new Step(step.state, effects);
    }

    private static void react(NodeStep step, NodeEvent event) {
        switch (event) {
            case NodeEvent.Applied(var cluster) -> {
                step.state = step.state.withCluster(cluster);
                step.state = step.state.withLease(step.state.lease().under(lease(step)));
                Reports.settle(step);
                Monitors.dropUnwanted(step);
                if (Joining.isDeclaredLost(step)) {
                    IsolationPhase.begin(step, IsolationScope.EVERYTHING,
                            "the cluster has declared this node lost");
                }
            }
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
                    IsolationPhase.begin(step, IsolationScope.EVERYTHING,
                            "a voter says that this node is lost");
                }
            }
            case NodeEvent.ActionEnded ended -> Reports.actionEnded(step, ended);
            case NodeEvent.MonitorReported reported -> Monitors.reported(step, reported);
            case NodeEvent.TakeoverCleared(var action, var question) -> {
                var asked = step.state.actions().questions().get(action);
                if (asked != null && asked.question() == question) {
                    step.state = step.state.withActions(step.state.actions().clear(action));
                }
            }
            case NodeEvent.Answered answered -> LogSubmissions.answered(step, answered);
            case NodeEvent.NotAnswered unanswered -> LogSubmissions.notAnswered(step, unanswered);
            case NodeEvent.Isolated isolated -> IsolationPhase.isolated(step, isolated);
            case NodeEvent.LeaveAsked _ -> asked(step, Intent.LEAVE);
            case NodeEvent.RestartAsked _ -> asked(step, Intent.RESTART);
            case NodeEvent.Woken _,NodeEvent.Killed _,NodeEvent.Paused _,NodeEvent.Resumed _,NodeEvent.Examined _ -> {
            }
        }
    }

    /** The lease length in this node's state. The membership layer may briefly use another. */
    private static Duration lease(NodeStep step) {
        return Owners.timings(step.cluster().configuration()).lease();
    }

    private static void asked(NodeStep step, Intent intent) {
        switch (step.state.phase()) {
            case Phase.Joining _ -> {
                step.state = step.state.withPhase(new Phase.Gone());
                step.add(new NodeEffect.Exit("asked to shut down before it had joined"));
            }
            case Phase.In(var mine, _) -> step.state = step.state.withPhase(new Phase.In(mine, intent));
            case Phase.Isolating(var was, var left, _, var leftover) ->
                step.state = step.state.withPhase(new Phase.Isolating(was, left, intent, leftover));
            case Phase.Gone _,Phase.Away _ -> {
            }
        }
    }
}
