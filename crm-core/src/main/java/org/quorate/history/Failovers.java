package org.quorate.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;

/** Counts the incidents, other than drills, that ended with a service on another node. Not thread-safe. */
public final class Failovers {

    private Tally closed = Tally.NONE;
    private final Incidents incidents = new Incidents(incident -> closed = closed.with(incident));

    /**
     * A failover, and how long clients had no service.
     *
     * @param isPartial whether the outage lacks a resource whose return is not known
     */
    public record Failover(long number, Instant at, String cause, Duration outage, boolean isPartial) {}

    /** The number and the summed outage of some failovers, and the newest. */
    public record Tally(long count, Duration outage, Optional<Failover> last) {

        static final Tally NONE = new Tally(0, Duration.ZERO, Optional.empty());

        Tally with(Incident incident) {
            var cause = incident.cause();
            if (incident.isDrill() || incident.outages().stream().noneMatch(
                    one -> one.end() == Incident.End.RECOVERED && !one.node().equals(cause.node()))) {
                return this;
            }
            var failover = new Failover(incident.number(), cause.at(), incident.headline(),
                    incident.outage(), !incident.outages().stream().allMatch(Incident.Outage::hasEnded));
            return new Tally(count + 1, outage.plus(failover.outage()),
                    last.filter(other -> other.number() > failover.number()).or(() -> Optional.of(failover)));
        }
    }

    public void take(HistoryEvent event) {
        incidents.take(event);
    }

    public Tally tally() {
        var unfinished = new ArrayList<Incident>();
        incidents.readUnfinished(unfinished::add);
        var all = closed;
        for (var incident : unfinished) {
            all = all.with(incident);
        }
        return all;
    }
}
