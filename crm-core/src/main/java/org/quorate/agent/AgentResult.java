package org.quorate.agent;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The result of one run.
 *
 * @param ticket as given to {@link AgentRunner#run} or {@link MonitorRunner#repeat}
 * @param startedAt when the agent's process started, or would have, on CLOCK_BOOTTIME
 * @param endedAt when its end was seen, on the same clock
 * @param reloadable after a start or reload, the parameters that can change without a restart
 */
public record AgentResult(long ticket, AgentOutcome outcome, Duration startedAt, Duration endedAt,
        SortedSet<String> reloadable) {

    public AgentResult {
        reloadable = Collections.unmodifiableSortedSet(new TreeSet<>(reloadable));
    }

    public AgentResult(long ticket, AgentOutcome outcome, Duration startedAt, Duration endedAt) {
        this(ticket, outcome, startedAt, endedAt, Collections.emptySortedSet());
    }
}
