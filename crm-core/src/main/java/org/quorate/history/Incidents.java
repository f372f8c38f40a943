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

    /** A shorter time without quorum is the usual detection of a lost node. */
    private static final Duration SHORTEST_STANDSTILL = Duration.ofSeconds(2);
    /** After a standstill, the nodes that gave their resources up are declared lost within this time. */
    private static final Duration AFTERMATH = Duration.ofSeconds(10);

    private final Consumer<Incident> reader;
    private final List<OpenIncident> open = new ArrayList<>();
    /** The incidents that have ended and may go on, by resource; a lost node has the empty name. */
    private final SequencedMap<String, OpenIncident> recent = new LinkedHashMap<>();
    private final DrillMark drill = new DrillMark();
    private long newest;
    /** This node's last loss of quorum, until the log moves again. */
    private Optional<HistoryEvent> quorumLost = Optional.empty();
    private Optional<Standstill> standstill = Optional.empty();

    /** The log stood still from this loss of quorum until then. */
    private record Standstill(HistoryEvent loss, Instant end) {}

    private Optional<HistoryEvent> lastCommit = Optional.empty();

    Incidents(Consumer<Incident> reader) {
        this.reader = reader;
    }

    /** Passes each incident to the reader when it closes, which may be out of numerical order. */
    public static void read(EventSource source, Consumer<Incident> reader) {
        var incidents = new Incidents(reader);
        source.read(Instant.MIN, incidents::take);
        incidents.readUnfinished(reader);
    }

    /** Passes on those that later events may still change, as they are now. */
    void readUnfinished(Consumer<Incident> other) {
        recent.values().forEach(each -> each.close(other));
        open.forEach(each -> each.close(other));
    }

    private void followQuorum(HistoryEvent event) {
        if (event.kind() == Kind.QUORUM_LOST) {
            quorumLost = Optional.of(event);
        } else if (quorumLost.isPresent() && event.at().isAfter(quorumLost.get().at())) {
            standstill = quorumLost.filter(loss -> event.at().isAfter(loss.at().plus(SHORTEST_STANDSTILL)))
                    .map(loss -> new Standstill(loss, event.at()));
            quorumLost = Optional.empty();
        }
    }

    void take(HistoryEvent event) {
        followQuorum(event);
        drill.take(event);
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
        if (event.kind() == Kind.NODE_LOST) {
            lost(drill.marked(event));
        } else if (event.kind() == Kind.FAILURE && !isTaken) {
            open.add(opened(drill.marked(event)));
        } else if (event.kind() == Kind.CONFIGURATION) {
            lastCommit = Optional.of(event);
        }
    }

    private void lost(HistoryEvent loss) {
        var last = recent.get("");
        if (last != null && last.absorbs(loss)) {
            open.add(last);
            recent.remove("");
        } else if (open.stream().noneMatch(incident -> incident.absorbs(loss))) {
            open.add(opened(loss));
        }
    }

    private void ended(OpenIncident incident) {
        var closed = recent.put(incident.resource(), incident);
        if (closed != null) {
            closed.close(reader);
        }
    }

    private OpenIncident opened(HistoryEvent cause) {
        boolean isOfResource = cause.kind() == Kind.FAILURE && !cause.resource().isEmpty();
        var last = isOfResource ? recent.remove(cause.resource()) : null;
        if (last != null && (!last.isRecentAt(cause) || last.isDrill())) {
            last.close(reader);
            last = null;
        }
        if (last != null && last.isRelapse()) {
            return last.repeated(cause);
        }
        // One entry can report several failures.
        newest = Math.max(newest + 1, cause.index());
        var incident = new OpenIncident(newest,
                cause.with(HistoryEvent.Fact.VERSION, isOfResource ? suspect(cause) : ""));
        standstill.filter(one -> cause.kind() == Kind.NODE_LOST
                && cause.at().isBefore(one.end().plus(AFTERMATH))).map(Standstill::loss)
                .ifPresent(incident::follows);
        return last == null ? incident : incident.after(last);
    }

    private String suspect(HistoryEvent failure) {
        return lastCommit.filter(commit -> commit.at().plus(SUSPECT).isAfter(failure.at())
                && commit.resources().stream().anyMatch(failure.resources()::contains))
                .map(commit -> commit.fact(HistoryEvent.Fact.VERSION)).orElse("");
    }
}
