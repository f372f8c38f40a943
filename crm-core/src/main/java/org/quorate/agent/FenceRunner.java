package org.quorate.agent;

/**
 * Runs fence agents. Each ticket gets exactly one {@link FenceOutcome}, on a thread of the runner, through
 * the consumer given when the runner was made.
 */
public interface FenceRunner {

    /**
     * Starts the request and returns at once. {@code pcmk_action_limit} (default 1) limits the concurrent
     * actions of a device.
     */
    void fence(long ticket, FenceOrder order);

    /** Kills the request; its end is reported as usual. Unknown tickets are ignored. */
    void cancel(long ticket);
}
