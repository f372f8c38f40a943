package org.quorate.history;

import java.time.Instant;
import java.util.function.Consumer;

/** Where recorded events are read from: a node's history, or a report. */
@FunctionalInterface
public interface EventSource {

    /** Hands over the events in the order of the log. It may skip those before {@code since}. */
    void read(Instant since, Consumer<HistoryEvent> reader);
}
