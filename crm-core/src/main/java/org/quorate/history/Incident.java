package org.quorate.history;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A failure and the events of its recovery.
 *
 * @param number the log index of its cause, which is the same on all nodes; or the next free number
 * @param timeline the cause, then the events that belong to it
 * @param omitted how many events are left out of the middle of the timeline
 */
public record Incident(long number, List<HistoryEvent> timeline, int omitted, List<Outage> outages) {

    public Incident {
        timeline = List.copyOf(timeline);
        outages = List.copyOf(outages);
    }

    public HistoryEvent cause() {
        return timeline.getFirst();
    }

    /**
     * A time in which a resource did not serve.
     *
     * @param length zero while it has not ended
     * @param node where it serves again
     */
    public record Outage(String resource, Instant from, Duration length, End end, String node) {}

    /** How an outage ended. UNKNOWN: the history has a gap. */
    public enum End {
        RECOVERED, DELETED, NOT_YET, UNKNOWN
    }
}
