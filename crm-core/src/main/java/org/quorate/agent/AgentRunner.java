package org.quorate.agent;

import java.util.Set;

/**
 * Runs agents. Operations of one resource run one at a time in the order given; those of different resources
 * run side by side, up to a limit per node. Each ticket gets exactly one {@link AgentResult}, on a thread of
 * the runner, through the consumer given when the runner was made.
 */
public interface AgentRunner {

    /**
     * Queues the call and returns at once. It starts as soon as the limits allow. A stop or demote first
     * cancels all recurring monitors of the resource, like {@link MonitorRunner#cancel}; the caller must
     * register them again afterwards. If the queue is full, the result is {@link AgentOutcome.CouldNotRun}.
     *
     * @param ticket the caller's id for this run; must not be in use
     */
    void run(long ticket, AgentCall call);

    /**
     * Kills or dequeues the run. Its result is reported as usual. Unknown tickets are ignored.
     */
    void cancel(long ticket);

    /** Cancels the starts and promotions of these resources that have not begun. */
    void cancelQueuedClaims(Set<String> resources);
}
