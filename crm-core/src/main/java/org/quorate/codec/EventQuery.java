package org.quorate.codec;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.codec.HistoryReplies.PastEvents;
import org.quorate.codec.HistoryReplies.PastIncident;
import org.quorate.codec.HistoryReplies.PastIncidents;
import org.quorate.history.EventFilter;
import org.quorate.history.EventSource;
import org.quorate.history.HistoryEvent;
import org.quorate.history.HistoryEvent.Kind;
import org.quorate.history.Incidents;

/**
 * Answers the API's queries for events and incidents, from a node's history or from a report. A bad value in
 * the query is a {@link CodecException}.
 */
public record EventQuery(EventSource source, Map<String, List<String>> query) {

    /** The limits on events and incidents per reply. The newest are kept. */
    private static final int MOST_EVENTS = 20_000;
    private static final int MOST_INCIDENTS = 1000;

    public PastEvents events() {
        var filter = new EventFilter(time("since", Instant.MIN), time("until", Instant.MAX),
                Set.copyOf(all("resource")), Set.copyOf(all("node")), kinds(), number("transition"));
        var newest = new ArrayDeque<HistoryEvent>();
        var omitted = new AtomicLong();
        source.read(filter.since(), event -> {
            if (filter.takes(event)) {
                newest.add(event);
            }
            if (newest.size() > MOST_EVENTS) {
                newest.remove();
                omitted.incrementAndGet();
            }
        });
        return new PastEvents(omitted.get(), List.copyOf(newest));
    }

    private Set<Kind> kinds() {
        if (all("kind").isEmpty()) {
            boolean hasDetail = number("detail") > 0;
            return Stream.of(Kind.values()).filter(kind -> hasDetail || !kind.isDetail())
                    .collect(Collectors.toSet());
        }
        return all("kind").stream().map(word -> JsonAt.at("kind", Json.text(word)).word(Kind.class))
                .collect(Collectors.toSet());
    }

    /**
     * The summaries of the incidents in a time range, or one complete incident if the query has
     * {@code number}.
     */
    public PastIncidents incidents() {
        var since = time("since", Instant.MIN);
        var until = time("until", Instant.MAX);
        long number = incidentNumber(number("number"));
        var newest = new TreeMap<Long, PastIncident>();
        Incidents.read(source, incident -> {
            var at = incident.cause().at();
            if (incident.number() == number) {
                newest.put(incident.number(), PastIncident.whole(incident));
            } else if (number == 0 && !at.isBefore(since) && !at.isAfter(until)) {
                newest.put(incident.number(), PastIncident.summary(incident));
            }
            if (newest.size() > MOST_INCIDENTS) {
                newest.pollFirstEntry();
            }
        });
        return new PastIncidents(List.copyOf(newest.values()));
    }

    /** Earlier releases counted incidents from 1. A number that no incident has still counts so. */
    private long incidentNumber(long asked) {
        if (asked == 0) {
            return 0;
        }
        var numbers = new TreeSet<Long>();
        Incidents.read(source, incident -> numbers.add(incident.number()));
        return numbers.contains(asked) ? asked : numbers.stream().skip(asked - 1).findFirst().orElse(asked);
    }

    private List<String> all(String name) {
        return query.getOrDefault(name, List.of());
    }

    /** Reads a query parameter as a time. */
    public Instant time(String name, Instant otherwise) {
        return all(name).isEmpty() ? otherwise : JsonAt.at(name, Json.text(all(name).getFirst())).instant();
    }

    /** Reads a query parameter as a number; 0 if it is absent. */
    public long number(String name) {
        var text = all(name).isEmpty() ? "0" : all(name).getFirst();
        if (!text.matches("\\d{1,18}")) {
            throw new CodecException("should be a number such as 12", name);
        }
        return Long.parseLong(text);
    }
}
