package org.quorate.agent;

import java.time.Duration;

/**
 * Runs recurring monitors. The first run comes after one interval, but within 500 ms. Each later run comes
 * one interval after the previous one ended. The first outcome is reported, and then only changes (see
 * {@link AgentOutcome#repeats}).
 */
public interface MonitorRunner {

    /**
     * Starts a recurring monitor and returns at once.
     *
     * @param ticket the caller's id for this monitor, included in all its results; must not be in use
     * @param interval in [100 ms, 24 h]
     */
    void repeat(long ticket, AgentCall call, Duration interval);

    /** Ends the monitor; kills a run in flight. Nothing more is reported for the ticket once this returns. */
    void cancel(long ticket);
}
