package org.quorate.history;

import java.time.Instant;
import java.util.function.Consumer;

/** A source of recorded events: a node's history, or a report. */
@FunctionalInterface
public interface EventSource {

    /** Passes the events to the reader in log order. Events before {@code since} may be skipped. */
    void read(Instant since, Consumer<HistoryEvent> reader);
}
