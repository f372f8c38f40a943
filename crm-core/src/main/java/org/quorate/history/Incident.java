package org.quorate.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.quorate.model.text.Durations;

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

    public boolean isDrill() {
        return !cause().fact(HistoryEvent.Fact.DRILL).isEmpty();
    }

    /** What happened, in a few words. */
    public String headline() {
        var cause = cause();
        if (cause.kind() == HistoryEvent.Kind.NODE_LOST) {
            return cause.node() + " was lost";
        }
        return cause.resource().isEmpty()
                ? "the fencing of " + cause.node() + " failed"
                : cause.resource() + " failed on " + cause.node();
    }

    /**
     * How long at least one resource did not serve, as far as the outages have ended. It includes the time in
     * which a lost node was silent before the cluster noticed.
     */
    public Duration outage() {
        var sum = Duration.ZERO;
        var counted = Instant.MIN;
        var ended = outages.stream().filter(Outage::hasEnded)
                .sorted(Comparator.comparing(Outage::from)).toList();
        for (var outage : ended) {
            var end = outage.from().plus(outage.length());
            if (end.isAfter(counted)) {
                sum = sum.plus(
                        Duration.between(outage.from().isAfter(counted) ? outage.from() : counted, end));
                counted = end;
            }
        }
        boolean wasUnnoticed = cause().kind() == HistoryEvent.Kind.NODE_LOST && !ended.isEmpty()
                && !ended.getFirst().from().isBefore(cause().at());
        return wasUnnoticed
                ? sum.plus(Durations.parse(cause().fact(HistoryEvent.Fact.UNNOTICED)).orElse(Duration.ZERO))
                : sum;
    }

    /**
     * A time in which a resource did not serve.
     *
     * @param length zero while it has not ended
     * @param node where it serves again
     */
    public record Outage(String resource, Instant from, Duration length, End end, String node) {

        boolean hasEnded() {
            return end == End.RECOVERED || end == End.DELETED;
        }
    }

    /** How an outage ended. UNKNOWN: the history has a gap. */
    public enum End {
        RECOVERED, DELETED, NOT_YET, UNKNOWN
    }
}
