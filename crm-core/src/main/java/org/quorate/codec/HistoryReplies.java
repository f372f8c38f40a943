package org.quorate.codec;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.HistoryEvent;
import org.quorate.history.Incident;
import org.quorate.history.IncidentAdvice;

/** The replies of the calls below {@code /v1/history}. A report keeps them as files. */
public interface HistoryReplies {

    /** The commits, newest first. */
    record PastCommits(List<ConfigurationVersion> changes) {}

    /** What one commit has changed. */
    record CommitDiff(long version, List<String> diff) {}

    /** The newest events that match, and the number of older ones. */
    record PastEvents(long omitted, List<HistoryEvent> events) {}

    /** The incidents that match, oldest first. */
    record PastIncidents(List<PastIncident> incidents) {}

    /** An incident. Only one that is asked for by its number has the last three fields. */
    record PastIncident(long number, HistoryEvent cause, @InMillis Optional<Duration> outage,
            List<Incident.Outage> outages,
            Optional<List<HistoryEvent>> timeline, Optional<Long> omitted, Optional<List<String>> advice) {

        static PastIncident summary(Incident incident) {
            return new PastIncident(incident.number(), incident.cause(), Optional.of(incident.outage()),
                    incident.outages(),
                    Optional.empty(), Optional.empty(), Optional.empty());
        }

        public static PastIncident whole(Incident incident) {
            return new PastIncident(incident.number(), incident.cause(), Optional.of(incident.outage()),
                    incident.outages(),
                    Optional.of(incident.timeline()), Optional.of((long) incident.omitted()),
                    Optional.of(IncidentAdvice.of(incident)));
        }
    }

    /** When each fence device last turned each node off. */
    record PastFencings(List<PastFencing> fencings) {}

    /** The last success of one device against one node. */
    record PastFencing(String device, String target, Instant at) {}

    /** The status section of an earlier CIB. */
    record PastNodeStates(String xml) {}

    /** An earlier transition. */
    record PastGraph(long transition, List<PastAction> actions) {}

    /** An action, and the ids of those that it waits for. */
    record PastAction(String action, String text, String why, List<String> after) {}
}
