package org.quorate.compare;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.quorate.codec.HistoryJson;
import org.quorate.crmsh.demo.LabCluster;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.history.HistoryEvent;
import org.quorate.history.HistoryEvent.Fact;
import org.quorate.model.text.Durations;

/** For how much of an outage an agent was at work, by Quorate's history. Monitors do not count. */
public final class AgentTime {

    private static final Set<String> AWAITED = Set.of("fence", "notify", "promote", "start");

    private AgentTime() {}

    /** The cluster must have settled, because an agent may return after the outage. Times are of nanoTime. */
    public static Duration of(LabCluster cluster, LabNode node, long from, long until) throws IOException {
        var events = cluster.get(node, "/v1/history/events?detail=1")
                .orElseThrow(() -> new IOException(node.name() + " does not show its history"))
                .list("events", HistoryJson::event);
        var zero = Instant.now().minusNanos(System.nanoTime());
        return within(events, zero.plusNanos(from), zero.plusNanos(until));
    }

    static Duration within(List<HistoryEvent> events, Instant from, Instant until) {
        var sum = Duration.ZERO;
        var counted = from;
        for (var event : events.stream().filter(each -> AWAITED.contains(each.fact(Fact.OPERATION)))
                .sorted(Comparator.comparing(AgentTime::begin)).toList()) {
            var begin = Collections.max(List.of(begin(event), counted));
            var end = Collections.min(List.of(event.at(), until));
            if (end.isAfter(begin)) {
                sum = sum.plus(Duration.between(begin, end));
                counted = end;
            }
        }
        return sum;
    }

    private static Instant begin(HistoryEvent event) {
        return event.at().minus(Durations.parse(event.fact(Fact.TOOK)).orElse(Duration.ZERO));
    }
}
