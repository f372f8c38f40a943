package org.quorate.node;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.quorate.agent.AgentCall;
import org.quorate.agent.FenceOrder;
import org.quorate.decision.StopgapPlan;
import org.quorate.membership.Incarnation;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.state.Command;
import org.quorate.state.Frozen;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;

/** An effect that the node controller requests. */
public sealed interface NodeEffect {

    /** Run the agent; answer with {@link NodeEvent.ActionEnded}. */
    record RunAction(ActionId action, AgentCall call) implements NodeEffect {}

    /** Kill the run of an action, if it still runs. */
    record KillAction(ActionId action) implements NodeEffect {}

    /** Ask the fence device; answer with {@link NodeEvent.ActionEnded}. */
    record RunFence(ActionId action, Work.Fence fence) implements NodeEffect {}

    /**
     * Ask the fence devices for a lost node's power; answer with {@link NodeEvent.FoundOff} only if it is
     * off.
     *
     * @param since the log index of its loss
     */
    record AskPower(FenceOrder question, long since) implements NodeEffect {}

    /** Repeat the monitor; answer with {@link NodeEvent.MonitorReported} of this ticket. */
    record StartMonitor(long ticket, AgentCall call, Duration interval) implements NodeEffect {}

    record CancelMonitor(long ticket) implements NodeEffect {}

    /** Submit the command to the log; answer with Answered or NotAnswered. */
    record Submit(long number, Command command) implements NodeEffect {}

    record Ask(ActionId action, TakeoverQuestion question) implements NodeEffect {}

    record Withdraw(long question) implements NodeEffect {}

    /** From now on ask for a lease under this incarnation. */
    record TakeIncarnation(Incarnation incarnation) implements NodeEffect {}

    /** Give the guardian these orders, in place of the last ones, before any later effect is performed. */
    record Instruct(GuardOrders orders) implements NodeEffect {}

    /**
     * Have the guardian pause the resource at once, and end its running agent and suspend its monitors.
     * It may be paused already, or resuming. If the pause is not certain,
     * kill it. Answer with {@link NodeEvent.Paused}.
     */
    record Pause(ResourceId resource) implements NodeEffect {}

    /**
     * Resume paused resources: thaw all, run the start of those that had an address removed, and run their
     * monitors at once. Answer with {@link NodeEvent.Resumed} for each that no later Pause has overtaken.
     */
    record Resume(List<AgentCall> starts) implements NodeEffect {

        public Resume {
            starts = List.copyOf(starts);
        }
    }

    /** Kill a resource whose agent cannot be called. Answer with {@link NodeEvent.Isolated}. */
    record Kill(ResourceId resource) implements NodeEffect {}

    /**
     * Find out whether these running resources would end as their holds say. Answer with
     * {@link NodeEvent.Examined}.
     *
     * @param basedOn the log index of the state that their terms come from
     */
    record Examine(long basedOn, Set<ResourceId> resources) implements NodeEffect {

        public Examine {
            resources = Frozen.of(resources);
        }
    }

    /** A resource that is being released has more time. A chain has the earliest deadline of its rest. */
    record Postpone(ResourceId resource, long deadlineBootNanos) implements NodeEffect {}

    /**
     * Release these resources, without waiting for the cluster. The chains run in parallel, and the calls of
     * each chain in order. A promoted resource is demoted first. If a stop has not succeeded by the deadline,
     * kill the processes and remove the addresses. Answer with {@link NodeEvent.Isolated} for each resource.
     */
    record Isolate(List<List<AgentCall>> chains, long deadlineBootNanos) implements NodeEffect {

        public Isolate {
            chains = chains.stream().map(List::copyOf).toList();
        }

        /** All resources concerned. */
        public List<ResourceId> resources() {
            return chains.stream().flatMap(List::stream).map(call -> new ResourceId(call.resource()))
                    .toList();
        }
    }

    /** Decide on another thread, because that can take long. Answer with {@link NodeEvent.Decided}. */
    record Decide(StopgapPlan.Question question) implements NodeEffect {}

    /** Tell the neighbours again that the resource's addresses are here. */
    record Announce(ResourceId resource) implements NodeEffect {}

    /** Wake the controller at that time. This replaces an earlier request. */
    record WakeAt(long bootNanos) implements NodeEffect {}

    /** This node has left the cluster; end the daemon. */
    record Exit(String why) implements NodeEffect {

        public static final Exit FOR_RESTART = new Exit("restarting; resources keep running");
    }

    /** A line for the operator's log. */
    record Say(String line) implements NodeEffect {}
}
