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
        var turn = new NodeStep(before, now);
        Isolation.look(turn);
        for (var event : events) {
            react(turn, event);
            Isolation.look(turn);
        }
        Joining.look(turn);
        Leaving.look(turn);
        Restarting.look(turn);
        ActionStarter.look(turn);
        Monitors.tell(turn);
        Offers.retry(turn);
        Offers.release(turn);
        var effects = new ArrayList<>(turn.effects());
        Guard.extend(before, turn.state, effects);
        WakeUps.next(turn.state, now).ifPresent(effects::add);
        return new Step(turn.state, effects);
    }

    private static void react(NodeStep turn, NodeEvent event) {
        switch (event) {
            case NodeEvent.Applied(var cluster) -> {
                turn.state = turn.state.withCluster(cluster);
                turn.state = turn.state.withLease(turn.state.lease().under(lease(turn)));
                Reports.settle(turn);
                Monitors.dropUnwanted(turn);
                if (Joining.isDisowned(turn)) {
                    Isolation.begin(turn, IsolationScope.EVERYTHING,
                            "the cluster has declared this node lost");
                }
            }
            case NodeEvent.LeaseHeld(var mine, var until, var lease) -> {
                if (mine.equals(turn.mine()) || mine.equals(Joining.tried(turn))) {
                    var held = new LeaseClock(mine, until - lease.toNanos(), until);
                    turn.state = turn.state.withLease(held.under(lease(turn)));
                }
            }
            case NodeEvent.LeaseEnded(var mine, var why) -> {
                if (mine.equals(turn.state.lease().mine())) {
                    turn.say("lease ended why=\"" + why + "\"");
                    turn.state = turn.state.withLease(turn.state.lease().endedAt(turn.now.bootNanos()));
                }
            }
            case NodeEvent.DeclaredLost(var mine) -> {
                if (mine.equals(turn.mine())) {
                    Isolation.begin(turn, IsolationScope.EVERYTHING, "a voter says that this node is lost");
                }
            }
            case NodeEvent.ActionEnded ended -> Reports.actionEnded(turn, ended);
            case NodeEvent.MonitorReported reported -> Monitors.reported(turn, reported);
            case NodeEvent.TakeoverCleared(var action, var question) -> {
                var asked = turn.state.actions().questions().get(action);
                if (asked != null && asked.question() == question) {
                    turn.state = turn.state.withActions(turn.state.actions().clear(action));
                }
            }
            case NodeEvent.Answered answered -> Offers.answered(turn, answered);
            case NodeEvent.NotAnswered unanswered -> Offers.notAnswered(turn, unanswered);
            case NodeEvent.Isolated isolated -> Isolation.isolated(turn, isolated);
            case NodeEvent.LeaveAsked _ -> asked(turn, Intent.LEAVE);
            case NodeEvent.RestartAsked _ -> asked(turn, Intent.RESTART);
            case NodeEvent.Woken _ -> {
            }
        }
    }

    /** The lease length in this node's state. The membership layer may briefly use another. */
    private static Duration lease(NodeStep turn) {
        return Owners.timings(turn.cluster().configuration()).lease();
    }

    private static void asked(NodeStep turn, Intent intent) {
        switch (turn.state.phase()) {
            case Phase.Joining _ -> {
                turn.state = turn.state.withPhase(new Phase.Gone());
                turn.add(new NodeEffect.Exit("asked to end before it had joined"));
            }
            case Phase.In(var mine, _) -> turn.state = turn.state.withPhase(new Phase.In(mine, intent));
            case Phase.Isolating(var was, var left, _, var leftover) ->
                turn.state = turn.state.withPhase(new Phase.Isolating(was, left, intent, leftover));
            case Phase.Gone _,Phase.Away _ -> {
            }
        }
    }
}
