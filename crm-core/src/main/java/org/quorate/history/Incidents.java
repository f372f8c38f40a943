package org.quorate.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.quorate.history.HistoryEvent.Kind;

/**
 * Groups events into incidents. A failed operation or a lost node opens an incident, unless it belongs to a
 * recovery that is still under way. A resource that keeps failing has one incident.
 */
public final class Incidents {

    /** With more incidents open at once, the oldest is closed. */
    private static final int MOST_OPEN = 1000;
    /** A commit counts as a possible cause of failures for this long. */
    private static final Duration SUSPECT = Duration.ofMinutes(5);

    private final Consumer<Incident> reader;
    private final List<OpenIncident> open = new ArrayList<>();
    /** The incidents that have ended and may go on, by resource; at most {@link #MOST_OPEN}. */
    private final SequencedMap<String, OpenIncident> recent = new LinkedHashMap<>();
    private int count;
    private Optional<HistoryEvent> lastCommit = Optional.empty();

    private Incidents(Consumer<Incident> reader) {
        this.reader = reader;
    }

    /** Passes each incident to the reader when it closes, which may be out of numerical order. */
    public static void read(EventSource source, Consumer<Incident> reader) {
        var incidents = new Incidents(reader);
        source.read(Instant.MIN, incidents::take);
        incidents.recent.values().forEach(each -> each.close(reader));
        incidents.open.forEach(each -> each.close(reader));
    }

    private void take(HistoryEvent event) {
        boolean isTaken = false;
        for (var each = open.iterator(); each.hasNext();) {
            var incident = each.next();
            if (incident.isOverAt(event) || open.size() > MOST_OPEN) {
                ended(incident);
                each.remove();
            } else {
                isTaken |= incident.takes(event);
            }
        }
        while (!recent.isEmpty()
                && (recent.size() > MOST_OPEN || !recent.firstEntry().getValue().isRecentAt(event))) {
            recent.pollFirstEntry().getValue().close(reader);
        }
        if (event.kind() == Kind.NODE_LOST || (event.kind() == Kind.FAILURE && !isTaken)) {
            open.add(opened(event));
        } else if (event.kind() == Kind.CONFIGURATION) {
            lastCommit = Optional.of(event);
        }
    }

    private void ended(OpenIncident incident) {
        var closed = incident.resource().isEmpty() ? incident : recent.put(incident.resource(), incident);
        if (closed != null) {
            closed.close(reader);
        }
    }

    private OpenIncident opened(HistoryEvent cause) {
        var last = recent.remove(cause.resource());
        if (last != null && !last.isRecentAt(cause)) {
            last.close(reader);
            last = null;
        }
        if (last != null && last.isRelapse()) {
            var first = last.repeated(cause);
            if (last.number() == count && first.number() != count) {
                count--;
            }
            return first;
        }
        count++;
        var incident = new OpenIncident(count, cause.with(HistoryEvent.Fact.VERSION, suspect(cause)));
        return last == null ? incident : incident.after(last);
    }

    private String suspect(HistoryEvent failure) {
        return lastCommit.filter(commit -> commit.at().plus(SUSPECT).isAfter(failure.at())
                && commit.resources().stream().anyMatch(failure.resources()::contains))
                .map(commit -> commit.fact(HistoryEvent.Fact.VERSION)).orElse("");
    }
}
