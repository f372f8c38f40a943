package org.quorate.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.history.HistoryEvent.Kind;

/**
 * Groups events into incidents. A failed operation or a lost node opens an incident, unless it belongs to a
 * recovery that is still under way.
 */
public final class Incidents {

    /** With more incidents open at once, the oldest is closed. */
    private static final int MOST_OPEN = 1000;
    /** A commit counts as a possible cause of failures for this long. */
    private static final Duration SUSPECT = Duration.ofMinutes(5);

    private final Consumer<Incident> reader;
    private final List<OpenIncident> open = new ArrayList<>();
    private int count;
    private Optional<HistoryEvent> lastCommit = Optional.empty();

    private Incidents(Consumer<Incident> reader) {
        this.reader = reader;
    }

    /** Passes each incident to the reader when it closes, which may be out of numerical order. */
    public static void read(EventSource source, Consumer<Incident> reader) {
        var incidents = new Incidents(reader);
        source.read(Instant.MIN, incidents::take);
        incidents.open.forEach(each -> reader.accept(each.incident()));
    }

    private void take(HistoryEvent event) {
        boolean isTaken = false;
        for (var each = open.iterator(); each.hasNext();) {
            var incident = each.next();
            if (incident.isOverAt(event) || open.size() > MOST_OPEN) {
                reader.accept(incident.incident());
                each.remove();
            } else {
                isTaken |= incident.takes(event);
            }
        }
        if (event.kind() == Kind.NODE_LOST || (event.kind() == Kind.FAILURE && !isTaken)) {
            count++;
            open.add(new OpenIncident(count, event.with(HistoryEvent.Fact.VERSION, suspect(event))));
        } else if (event.kind() == Kind.CONFIGURATION) {
            lastCommit = Optional.of(event);
        }
    }

    private String suspect(HistoryEvent failure) {
        return lastCommit.filter(commit -> commit.at().plus(SUSPECT).isAfter(failure.at())
                && commit.resources().stream().anyMatch(failure.resources()::contains))
                .map(commit -> commit.fact(HistoryEvent.Fact.VERSION)).orElse("");
    }
}
