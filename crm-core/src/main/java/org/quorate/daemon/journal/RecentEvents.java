package org.quorate.daemon.journal;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.history.ActionWords;
import org.quorate.history.Failovers;
import org.quorate.history.HistoryEvent;
import org.quorate.history.LossReactions;
import org.quorate.model.text.Durations;
import org.quorate.state.work.Work;

/**
 * What the newest events say: how long each action took when it last succeeded, and the failovers.
 * Thread-safe.
 */
final class RecentEvents {

    /** Above this size all durations are dropped, because most then belong to deleted resources. */
    private static final int MOST_OPERATIONS = 50_000;

    private final Map<String, Duration> durations = new ConcurrentHashMap<>();
    private final Failovers failovers = new Failovers();
    private final LossReactions reactions = new LossReactions();

    synchronized void note(HistoryEvent event) {
        failovers.take(event);
        reactions.take(event);
        if (durations.size() >= MOST_OPERATIONS) {
            durations.clear();
        }
        if (event.kind() == HistoryEvent.Kind.RESULT) {
            var key = event.fact(HistoryEvent.Fact.OPERATION) + " " + event.resource()
                    + event.fact(HistoryEvent.Fact.DEVICE);
            Durations.parse(event.fact(HistoryEvent.Fact.TOOK)).ifPresent(took -> durations.put(key, took));
        }
    }

    Optional<Duration> duration(Work work) {
        var subject = work instanceof Work.Fence fence ? Optional.of(fence.device()) : work.subject();
        return subject.map(id -> durations.get(ActionWords.verb(work) + " " + id));
    }

    synchronized Optional<Duration> reaction() {
        return reactions.usual();
    }

    synchronized Failovers.Tally failovers() {
        return failovers.tally();
    }
}
