package org.quorate.node;

import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.quorate.agent.AgentOutcome;
import org.quorate.decision.StopgapPlan;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Timings;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Frozen;
import org.quorate.state.Outcome;
import org.quorate.state.work.ActionId;

/** An event that the node controller reacts to. */
public sealed interface NodeEvent {

    /** A log entry was applied. The event carries the newest state and may skip intermediate ones. */
    record Applied(ClusterState state) implements NodeEvent {}

    /** The lease of this incarnation was taken or extended. */
    record LeaseHeld(Incarnation mine, long untilBootNanos, Duration lease) implements NodeEvent {

        /** A lease of the default length. */
        public LeaseHeld(Incarnation mine, long untilBootNanos) {
            this(mine, untilBootNanos, Timings.DEFAULT.lease());
        }
    }

    record LeaseEnded(Incarnation mine, String why) implements NodeEvent {}

    /** A voter says that this incarnation is lost. */
    record DeclaredLost(Incarnation mine) implements NodeEvent {}

    /**
     * The run of an action ended.
     *
     * @param reloadable the parameters that its agent can reload without a restart
     */
    record ActionEnded(ActionId action, AgentOutcome outcome, Duration took, SortedSet<String> reloadable)
            implements
                NodeEvent {

        public ActionEnded(ActionId action, AgentOutcome outcome, Duration took) {
            this(action, outcome, took, Collections.emptySortedSet());
        }
    }

    /** A recurring monitor had its first result, or a changed one. */
    record MonitorReported(long ticket, AgentOutcome outcome, Duration took) implements NodeEvent {}

    /** The voters confirmed that none of the owners in a takeover question can still be active. */
    record TakeoverCleared(ActionId action, long question) implements NodeEvent {}

    /** The answer to {@link NodeEffect.AskPower}. */
    record FoundOff(NodeEffect.AskPower asked) implements NodeEvent {}

    /** The log answered a command of this node. */
    record Answered(NodeEffect.Submit submitted, Outcome outcome) implements NodeEvent {}

    /** The log did not answer a command of this node; it may be in the log or not. */
    record NotAnswered(NodeEffect.Submit submitted, String why) implements NodeEvent {}

    /** A resource has been released: its agent took it down, or its processes and addresses were removed. */
    record Isolated(ResourceId resource, String how) implements NodeEvent {}

    /** A stop was late, and the resource's processes and addresses are gone. Its stop may still run. */
    record Killed(ResourceId resource) implements NodeEvent {}

    /**
     * The guardian has paused or killed a resource at its deadline, or is about to. That counts even if the
     * lease has returned since. The event may be repeated.
     */
    record Closed(ResourceId resource) implements NodeEvent {}

    /**
     * The guardian needs another allowance than this node has. The event is repeated until it has that one.
     */
    record AllowanceNeeded(Duration length) implements NodeEvent {}

    /** A pause has ended. If it is not certain, the resource was killed. */
    record Paused(ResourceId resource, boolean isCertain) implements NodeEvent {}

    /** A paused resource runs again, or could not be resumed. */
    record Resumed(ResourceId resource, boolean runs) implements NodeEvent {}

    /** A monitor has found a resource running that the guardian would not find. */
    record Escaped(ResourceId resource) implements NodeEvent {}

    /**
     * The answer to {@link NodeEffect.Examine}.
     *
     * @param unguarded the resources that neither killing nor the watchdog would end
     */
    record Examined(long basedOn, Set<ResourceId> unguarded) implements NodeEvent {

        public Examined {
            unguarded = Frozen.of(unguarded);
        }
    }

    /**
     * A report on a node that has no lease. It is repeated while that lasts.
     *
     * @param isCutOff whether no majority has answered for so long that the node should serve by itself
     * @param attributes what its own checks say, which the log may lack; an empty value removes one
     */
    record Unheard(boolean isCutOff, SortedMap<String, String> attributes) implements NodeEvent {

        public Unheard {
            attributes = Frozen.of(attributes);
        }
    }

    /** The answer to {@link NodeEffect.Decide}. */
    record Decided(StopgapPlan plan) implements NodeEvent {}

    /** The administrator asked for a clean shutdown of this node. */
    record LeaveAsked() implements NodeEvent {}

    /** The administrator asked for a restart of the daemon only. */
    record RestartAsked() implements NodeEvent {}

    /** The time asked for with {@link NodeEffect.WakeAt} has come. */
    record Woken() implements NodeEvent {}
}
