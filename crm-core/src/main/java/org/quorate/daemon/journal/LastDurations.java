package org.quorate.daemon.journal;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.history.ActionWords;
import org.quorate.history.HistoryEvent;
import org.quorate.model.Durations;
import org.quorate.state.Work;

/** How long each operation of each resource took when it last succeeded. Thread-safe. */
final class LastDurations {

    /** Above this size all durations are dropped, because most then belong to deleted resources. */
    private static final int MOST_OPERATIONS = 50_000;

    private final Map<String, Duration> durations = new ConcurrentHashMap<>();

    void note(HistoryEvent event) {
        if (durations.size() >= MOST_OPERATIONS) {
            durations.clear();
        }
        if (event.kind() == HistoryEvent.Kind.RESULT) {
            var key = event.fact(HistoryEvent.Fact.OPERATION) + " " + event.resource();
            Durations.parse(event.fact(HistoryEvent.Fact.TOOK)).ifPresent(took -> durations.put(key, took));
        }
    }

    Optional<Duration> of(Work.Run run) {
        return Optional.ofNullable(durations.get(ActionWords.verb(run) + " " + run.resource()));
    }
}
